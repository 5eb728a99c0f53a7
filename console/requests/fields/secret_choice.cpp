#include "console/requests/fields/secret_choice.h"

#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/texts/secret_text.h"
#include "shared/api/location.h"
#include "shared/api/secret_name.h"
#include "shared/model/permission.h"

namespace sb::console {

using namespace Qt::StringLiterals;

SecretChoice::SecretChoice(Session &session, RequestSender &sender, QWidget *form)
    : m_session(session), m_sender(sender), m_secret(new SecretPicker(form)),
      m_placeText(makeLabel(TextRole::Muted, {}, form)), m_place(session, form)
{
    m_secret->setObjectName(u"secret"_s);
    m_secret->setToolTip(tr("Path in the secret store, such as shop/database"));
    if (!m_session.may(model::permissions::secretList))
        m_secret->offerNoList();
    m_placeText->setObjectName(u"place"_s);
    m_placeText->setWordWrap(true);
    connect(&m_place, &PlaceFields::changed, this, &SecretChoice::changed);
    connect(&m_place, &PlaceFields::typed, this, [this] {
        m_isPlaceOfPath = false;
        m_environment = {};
    });
    connect(m_secret, &SecretPicker::searchWanted, this, &SecretChoice::search);
    connect(m_secret, &SecretPicker::secretChosen, this, &SecretChoice::choose);
    connect(m_secret, &QLineEdit::textEdited, this, &SecretChoice::forgetChoice);
    connect(m_secret, &QLineEdit::textChanged, this, &SecretChoice::changed);
    connect(m_secret, &QLineEdit::editingFinished, this, &SecretChoice::changed);
    connect(m_secret, &QLineEdit::editingFinished, this, [this] { resolveName({}); });
    connect(this, &SecretChoice::changed, this, &SecretChoice::explainPlace);
    connect(&m_directory, &NameDirectory::changed, this, &SecretChoice::explainPlace);
    m_directory.refresh(NameDirectory::Kind::Projects);
    m_place.offerServedProviders([this] { return !m_secret->text().isEmpty(); });
    explainPlace();
}

client::RequestDraft SecretChoice::draft() const
{
    client::RequestDraft secret{{.targetSecretRef = path()}};
    m_place.writeTo(secret);
    return secret;
}

void SecretChoice::fill(const api::AccessRequest &request)
{
    m_isPlaceOfPath = true;
    m_unknownPath.clear();
    m_environment = {};
    m_secret->setText(request.targetSecretRef);
    m_place.fill({.provider = request.targetProviderType,
                  .options = request.targetProviderConfig,
                  .cluster = request.clusterName.value_or(request.unnamedStore.value_or(false)
                                                              ? QString(api::defaultStore)
                                                              : QString())});
}

void SecretChoice::restore(const QString &text, const PlaceFields::Texts &texts)
{
    m_secret->setText(text);
    m_place.restore(texts);
    // The form may have closed before the server resolved the name, in which case it still needs a
    // place.
    m_isPlaceOfPath = !text.isEmpty() && (api::isPlainPath(text) || m_place.hasPlace());
}

void SecretChoice::clear()
{
    m_secret->clear();
    forgetChoice();
}

lock::Secrets SecretChoice::typedPath() const
{
    if (!m_secret->isTyped() || draft().targetProviderConfig.contains("kvPrefix"_L1))
        return {};
    return {{.effectiveRef = path()}};
}

void SecretChoice::search(const QString &words)
{
    if (!m_session.may(model::permissions::secretList))
        return;
    m_session.apis().inventory.secrets(
        {.search = words, .status = u"present"_s}, {.limit = SecretPicker::maxSuggested}, m_search,
        [this](auto response) {
            // Ignore errors, because the user can still type the path.
            if (!response)
                return;
            const bool isKnown =
                std::any_of(response->items.begin(), response->items.end(),
                            [this](const api::DiscoveredSecret &each) {
                                return each.secretRef == path() || each.secretName == path();
                            });
            m_unknownPath = isKnown ? QString() : path();
            m_isOffering = !response->items.empty();
            m_secret->suggest(std::move(response->items), std::cref(m_directory),
                              !m_place.hasPlace());
            explainPlace();
        });
}

void SecretChoice::choose(const api::DiscoveredSecret &secret)
{
    // Choosing a secret resets the KV prefix option. If one was set, the typed path now refers to a
    // different secret, so it no longer counts as typed.
    if (typedPath().empty())
        m_secret->forgetTyped();
    m_isPlaceOfPath = true;
    m_place.forgetTyped();
    m_unknownPath.clear();
    QJsonObject options;
    if (const QString mount = mountOf(secret); !mount.isEmpty())
        options.insert(u"kvMount"_s, mount);
    m_environment = {secret.projectId.value_or(QUuid()), secret.environment.value_or(QString())};
    m_place.fill(
        {.provider = secret.providerType, .options = options, .cluster = secret.clusterName});
}

void SecretChoice::forgetChoice()
{
    m_unknownPath.clear();
    m_environment = {};
    if (std::exchange(m_isPlaceOfPath, false))
        m_place.fill({.provider = m_place.provider()});
    explainPlace();
}

QStringList SecretChoice::placeParts() const
{
    if (m_environment.name.isEmpty())
        return m_place.parts();
    return m_place.parts() +
           QStringList{oneLine(m_directory(m_environment.projectId)), m_environment.name};
}

void SecretChoice::explainPlace()
{
    const QStringList parts = placeParts();
    if (!path().isEmpty() && path() == m_unknownPath && m_isOffering && m_secret->hasFocus())
        m_placeText->setText(tr("Press Enter to choose the selected secret, or type a full path."));
    else if (!path().isEmpty() && path() == m_unknownPath)
        m_placeText->setText(
            tr("No agent has reported this path in “%1”. Set its location under “Advanced”.")
                .arg(parts.join(u" · "_s)));
    else if (!path().isEmpty())
        m_placeText->setText(parts.join(u" · "_s));
    else
        m_placeText->setText(
            m_session.may(model::permissions::secretList)
                ? tr("Choose a known secret to fill in its provider and store.")
                : tr("Type the full path. You can set its location under “Advanced”."));
}

bool SecretChoice::lacksPlace() const
{
    return !path().isEmpty() && !m_isPlaceOfPath && !m_place.hasPlace();
}

void SecretChoice::resolveName(const std::function<void()> &then)
{
    if (!lacksPlace())
        return;
    const QString name = path();
    const QString provider = m_place.provider();
    m_session.apis().inventory.resolveName(
        name, m_naming, [this, name, provider, then](const auto &response) {
            if (!lacksPlace() || name != path() || provider != m_place.provider())
                return;
            if (response)
                takeResolved(name, *response);
            else if (!api::isPlainPath(name))
                Q_EMIT nameRefused(problemText(response.error()));
            if (then && !lacksPlace())
                then();
        });
}

void SecretChoice::takeResolved(const QString &name, const api::ResolvedSecret &secret)
{
    const api::Location &where = secret.location;
    // A plain path only needs its provider, because the server finds its store by the same rules on
    // submission.
    if (api::isPlainPath(name) && api::foldedName(where.providerType, name) == where.effectiveRef)
        return m_place.fill({.provider = where.providerType});
    const auto locks = lock::readOwnLocks();
    if (!locks)
        return Q_EMIT nameRefused(locks.error().message);
    const auto typed = lock::typedSecretsOf(*locks, name, where);
    if (!typed)
        return Q_EMIT nameRefused(typed.error().message);
    if (m_secret->isTyped())
        m_sender.noteIntended(*typed);
    m_secret->forgetTyped();
    m_secret->setText(where.effectiveRef);
    m_isPlaceOfPath = true;
    m_unknownPath = secret.state == api::SecretState::Missing ? where.effectiveRef : QString();
    QJsonObject options;
    if (where.kvMount)
        options.insert(u"kvMount"_s, *where.kvMount);
    m_environment = {secret.projectId.value_or(QUuid()), secret.environment.value_or(QString())};
    m_place.fill({.provider = where.providerType,
                  .options = options,
                  .cluster = where.clusterName.value_or(QString())});
}

bool SecretChoice::waitsForName(const std::function<void()> &again)
{
    if (!lacksPlace() || api::isPlainPath(m_secret->text()))
        return false;
    resolveName(again);
    return true;
}

} // namespace sb::console

#include "moc_secret_choice.cpp"
