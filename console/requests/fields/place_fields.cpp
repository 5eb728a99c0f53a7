#include "console/requests/fields/place_fields.h"

#include "console/forms/chosen_value.h"
#include "console/style/text_style.h"
#include "console/texts/store_type.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QSet>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns the provider types that online agents serve. An empty set means all types, or that
/// they're unknown.
QSet<QString> servedProviders(const std::vector<api::Agent> &agents)
{
    QSet<QString> served;
    for (const api::Agent &agent : agents) {
        if (!agent.isOnline())
            continue;
        QStringList own;
        // Match by prefix, because the server accepts several JSON member names for the providers
        // in an agent's scope.
        for (auto member = agent.scope.begin(); member != agent.scope.end(); ++member) {
            if (member.key().startsWith("provider"_L1))
                own += member.value().toVariant().toStringList();
        }
        if (own.isEmpty())
            return {};
        served += QSet<QString>(own.begin(), own.end());
    }
    return served;
}

} // namespace

bool isAboutPlace(const client::ApiError &error)
{
    return std::ranges::any_of(error.error.details, [](const core::ErrorDetail &detail) {
        return detail.pointer.startsWith("/target_provider"_L1) ||
               detail.pointer == "/target_secret_ref"_L1 || detail.pointer == "/cluster_name"_L1;
    });
}

PlaceFields::PlaceFields(Session &session, QWidget *form)
    : m_session(session), m_provider(new QComboBox(form)), m_options(makeOptionFields(form)),
      m_cluster(new QLineEdit(form))
{
    describeFields();
    followFields();
    followProvider();
}

std::vector<PlaceFields::OptionField> PlaceFields::makeOptionFields(QWidget *form)
{
    std::vector<OptionField> fields;
    for (const api::ProviderType &type : api::providerTypes) {
        for (const api::ProviderOption &option : type.options) {
            if (!option.label.isEmpty())
                fields.push_back({&type, &option, new QLineEdit(form)});
        }
    }
    return fields;
}

std::vector<PlaceFields::Row> PlaceFields::rows() const
{
    std::vector<Row> all{{u"/target_provider_type"_s, tr("&Provider"), m_provider}};
    for (const auto &[type, option, field] : m_options)
        all.push_back({u"/target_provider_config/"_s + option->name.toString(),
                       option->label.toString(), field});
    all.push_back({u"/cluster_name"_s, tr("St&ore"), m_cluster});
    return all;
}

void PlaceFields::describeFields()
{
    m_provider->setObjectName(u"provider"_s);
    m_provider->setEditable(true);
    m_provider->setToolTip(tr("Secret store type"));
    for (const api::ProviderType &type : api::providerTypes)
        m_provider->addItem(storeTypeName(type.name), type.name.toString());
    for (const auto &[type, option, field] : m_options)
        field->setObjectName(option->name.toString());
    m_cluster->setObjectName(u"cluster"_s);
    m_cluster->setToolTip(tr("Name of the store that holds the secret"));
}

void PlaceFields::followFields()
{
    const auto noteTyped = [this] {
        m_isTyped = true;
        Q_EMIT typed();
    };
    for (const QLineEdit *field : {m_provider->lineEdit(), m_cluster})
        connect(field, &QLineEdit::textEdited, this, noteTyped);
    for (const OptionField &option : m_options) {
        connect(option.field, &QLineEdit::textEdited, this, noteTyped);
        connect(option.field, &QLineEdit::textChanged, this, &PlaceFields::changed);
    }
    connect(m_provider, &QComboBox::activated, this, noteTyped);
    connect(m_provider, &QComboBox::currentTextChanged, this, &PlaceFields::followProvider);
    connect(m_cluster, &QLineEdit::textChanged, this, &PlaceFields::changed);
    m_cluster->setPlaceholderText(tr("Automatic"));
}

void PlaceFields::followProvider()
{
    for (const auto &[type, option, field] : m_options) {
        const bool isOfType = type->name == provider();
        field->setEnabled(isOfType);
        field->setPlaceholderText(isOfType ? tr("Agent's default")
                                           : tr("Only for %1").arg(storeTypeName(type->name)));
    }
    Q_EMIT changed();
}

void PlaceFields::offerServedProviders(const std::function<bool()> &hasPath)
{
    if (!m_session.may(model::permissions::agentList))
        return;
    m_session.agents().list({.limit = 1000}, m_agents, [this, hasPath](const auto &response) {
        const QSet<QString> served = response ? servedProviders(response->items) : QSet<QString>();
        const bool isChosen = hasPath() || hasPlace();
        const QString chosen = isChosen ? provider() : QString();
        const QString shown = m_provider->currentText();
        for (int at = m_provider->count() - 1; at >= 0 && !served.isEmpty(); --at) {
            const QString type = m_provider->itemData(at).toString();
            if (!served.contains(type) && type != chosen)
                m_provider->removeItem(at);
        }
        // Restore the text, because removing an entry overwrites what was typed.
        if (isChosen)
            m_provider->setCurrentText(shown);
    });
}

void PlaceFields::fill(const Place &place)
{
    const int known = m_provider->findData(place.provider);
    m_provider->setCurrentText(known < 0 ? place.provider : m_provider->itemText(known));
    for (const auto &[type, option, field] : m_options)
        field->setText(type->name == place.provider
                           ? place.options.value(option->name.toString()).toString()
                           : QString());
    m_keptOptions = place.options;
    m_cluster->setText(place.cluster);
    Q_EMIT changed();
}

PlaceFields::Texts PlaceFields::texts() const
{
    QStringList options;
    for (const OptionField &option : m_options)
        options.append(option.field->text());
    return {.provider = m_provider->currentText(),
            .options = options,
            .keptOptions = m_keptOptions,
            .cluster = m_cluster->text()};
}

void PlaceFields::restore(const Texts &texts)
{
    m_provider->setCurrentText(texts.provider);
    qsizetype at = 0;
    for (const OptionField &option : m_options)
        option.field->setText(texts.options.value(at++));
    m_keptOptions = texts.keptOptions;
    m_cluster->setText(texts.cluster);
    Q_EMIT changed();
}

QJsonObject PlaceFields::keptOptions() const
{
    QJsonObject kept;
    for (const api::ProviderOption &option : api::providerOptions(provider())) {
        if (option.label.isEmpty() && m_keptOptions.contains(option.name))
            kept.insert(option.name, m_keptOptions.value(option.name));
    }
    return kept;
}

QStringList PlaceFields::parts() const
{
    QStringList words{storeTypeName(provider()), m_cluster->text().trimmed()};
    for (const OptionField &option : m_options)
        words.append(option.field->isEnabled() ? option.field->text().trimmed() : QString());
    const QJsonObject tags = keptOptions().value("tagFilter"_L1).toObject();
    for (auto tag = tags.begin(); tag != tags.end(); ++tag)
        words.append(oneLine(tr("tag %1=%2").arg(tag.key(), tag.value().toString())));
    words.removeAll(QString());
    return words;
}

QString PlaceFields::provider() const
{
    return chosenValue(*m_provider);
}

bool PlaceFields::hasPlace() const
{
    // A restored draft can have a place that wasn't typed. The provider doesn't count, because
    // every form has one.
    return m_isTyped || parts().size() > 1;
}

void PlaceFields::writeTo(client::RequestDraft &draft) const
{
    draft.targetProviderType = provider();
    if (const QString cluster = m_cluster->text().trimmed(); !cluster.isEmpty())
        draft.clusterName = cluster;
    draft.targetProviderConfig = keptOptions();
    for (const auto &[type, option, field] : m_options) {
        if (field->isEnabled() && !field->text().isEmpty())
            draft.targetProviderConfig.insert(option->name.toString(), field->text().trimmed());
    }
}

} // namespace sb::console

#include "moc_place_fields.cpp"
