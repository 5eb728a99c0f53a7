// The part of SubmitRequestDialog that turns a typed name into the path and place of its secret.
#include "console/requests/submit/submit_request_dialog.h"
#include "console/session/error_text.h"
#include "shared/api/secret_name.h"
#include "shared/client/server_features.h"
#include "shared/core/uuid_text.h"
#include "shared/lock/plain_values.h"

namespace sb::console {

using namespace Qt::StringLiterals;

bool SubmitRequestDialog::lacksPlace() const
{
    return !m_secret->text().trimmed().isEmpty() && !m_isPlaceOfPath && !m_place.hasPlace();
}

void SubmitRequestDialog::resolveName(const std::function<void()> &then)
{
    if (!lacksPlace())
        return;
    const QString name = m_secret->text().trimmed();
    const QString provider = m_place.provider();
    m_session.apis().inventory.resolveName(
        name, m_naming, [this, name, provider, then](const auto &answer) {
            if (!lacksPlace() || name != m_secret->text().trimmed() ||
                provider != m_place.provider())
                return;
            if (answer) {
                takeResolved(name, *answer);
            } else if (client::isMissingFeature(answer.error())) {
                // An older server prints no names, so the text is a path.
                m_isPlaceOfPath = true;
            } else if (!api::isPlainPath(name)) {
                showFault(u"/target_secret_ref"_s, problemText(answer.error()));
            }
            if (then && !lacksPlace())
                then();
        });
}

void SubmitRequestDialog::takeResolved(const QString &name, const api::ResolvedSecret &secret)
{
    const api::Location &where = secret.location;
    // The submission finds the store of a plain path by the same rules.
    if (api::isPlainPath(name) && api::foldedName(where.providerType, name) == where.effectiveRef)
        return m_place.fill({.provider = where.providerType});
    const auto locks = lock::readOwnLocks();
    if (!locks)
        return showFault(u"/target_secret_ref"_s, locks.error().message);
    const auto typed = lock::typedSecretsOf(*locks, name, where);
    if (!typed)
        return showFault(u"/target_secret_ref"_s, typed.error().message);
    if (m_secret->isTyped())
        m_sender.noteMeant(*typed);
    m_secret->forgetTyped();
    m_secret->setText(where.effectiveRef);
    m_isPlaceOfPath = true;
    m_unknownPath = secret.state == api::SecretState::Missing ? where.effectiveRef : QString();
    QJsonObject options;
    if (where.kvMount)
        options.insert(u"kvMount"_s, *where.kvMount);
    m_place.fill({.provider = where.providerType,
                  .options = options,
                  .cluster = where.clusterName.value_or(QString()),
                  .isStoreUnnamed = !where.clusterName,
                  .project = secret.projectId ? core::toText(*secret.projectId) : QString(),
                  .environment = secret.environment.value_or(QString())});
}

bool SubmitRequestDialog::waitsForName(const std::function<void()> &again)
{
    if (!lacksPlace() || api::isPlainPath(m_secret->text()))
        return false;
    resolveName(again);
    return true;
}

} // namespace sb::console
