#include "server/audit/report_export.h"

#include "server/identity/oidc/id_token_rules.h"
#include "server/identity/roles/access_sentences.h"
#include "server/identity/roles/holding_repository.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/memory/batch_size.h"
#include "server/policies/coverage/coverage_repository.h"
#include "server/policies/coverage/place_search.h"
#include "server/projects/secret_name_repository.h"
#include "shared/api/provider_types.h"
#include "shared/api/typed_input.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <tuple>

#include <QDateTime>
#include <QTimeZone>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

QJsonObject recordOfFilter(const storage::ReportFilter &filter)
{
    QJsonObject metadata;
    if (filter.projectId)
        metadata.insert(u"project_id"_s, core::toText(*filter.projectId));
    if (filter.environmentType)
        metadata.insert(u"environment_type"_s, *filter.environmentType);
    if (filter.since)
        metadata.insert(u"since"_s, QString::fromLatin1(core::toTextTn(*filter.since)));
    if (filter.until)
        metadata.insert(u"until"_s, QString::fromLatin1(core::toTextTn(*filter.until)));
    return metadata;
}

/// Adjusts the row to show what the grant actually allows. Some permissions only take effect in an
/// unscoped grant, so they are removed from a scoped one.
void showEffect(api::AccessReportRow &grant)
{
    if (grant.scope.isEmpty()) {
        grant.scope = u"everywhere"_s;
        return;
    }
    grant.permissions.removeIf([](const QString &key) { return !model::hasEffectInScope(key); });
}

QStringList accountWarnings(Transaction &tx)
{
    const auto accounts = storage::reports::doubtfulAccounts(tx);
    QStringList warnings;
    if (!accounts.withTooManyGroups.isEmpty())
        warnings.append(
            u"These accounts are in too many groups to fit in the identity provider's token, so "
            u"their roles from groups are suspended, except for groups reported by SCIM: %1. To "
            u"restore them, %2, then have these people log in again."_s.arg(
                domain::someNamesText(accounts.withTooManyGroups), domain::tooManyGroupsFix));
    if (!accounts.deactivated.isEmpty())
        warnings.append(
            u"These accounts are enabled even though the identity provider has deactivated them: "
            u"%1. They cannot log in through the provider, but their passwords and API tokens "
            u"may still work. Disable them here, or reactivate them in the provider."_s.arg(
                domain::someNamesText(accounts.deactivated)));
    if (!accounts.regaining.isEmpty())
        warnings.append(
            u"These accounts will regain a role through a group, even though the role was removed "
            u"or set to expire: %1. Unless they leave the group, this will happen the next time "
            u"they log in, or sooner."_s.arg(domain::someNamesText(accounts.regaining)));
    if (!accounts.unconfirmed.isEmpty())
        warnings.append(
            u"These accounts no longer receive roles from their former groups because the identity "
            u"provider has not confirmed their memberships: %1. A login that includes the groups "
            u"will restore the roles. Otherwise, push the groups again (“Restart provisioning” in "
            u"Entra ID), or remove each person from the groups and re-add those who still belong."_s
                .arg(domain::someNamesText(accounts.unconfirmed)));
    return warnings;
}

/// Returns a note if requests made after `since` may have been archived, or an empty string
/// otherwise.
QString archiveNoteOf(Transaction &tx, const std::optional<core::Timestamp> &since,
                      const QString &effect)
{
    const QDate before = storage::reports::archivedBefore(tx);
    if (!before.isValid() ||
        (since && since->micros >= before.startOfDay(QTimeZone::utc()).toMSecsSinceEpoch() * 1000))
        return {};
    return u"Requests from before %1 (UTC) were archived. %2"_s.arg(before.toString(Qt::ISODate),
                                                                    effect);
}

/// Returns a note if the period overlaps archived data or data that was lost in a restore, or an
/// empty string otherwise.
QString gapNoteOf(Transaction &tx, const storage::ReportFilter &period, const QString &effect)
{
    const QString archived = archiveNoteOf(tx, period.since, effect);
    const auto lost = storage::reports::lostPeriod(tx, period);
    if (!lost)
        return archived;
    return u"Requests and reveals between %1 and %2 may have been lost in a restore. %3 %4"_s
        .arg(QString::fromLatin1(core::toTextTs(lost->first)),
             QString::fromLatin1(core::toTextTs(lost->second)), effect, archived)
        .trimmed();
}

/// Returns one secret's rows that come after the cursor, with names filled in and sorted by key and
/// user.
std::vector<api::KnownValue> namedRowsOf(const domain::SecretPast &secret,
                                         const storage::ExposedUsers &exposedUsers,
                                         const api::SecretNames &names,
                                         const std::optional<QStringList> &after)
{
    std::vector<api::KnownValue> rows = domain::knownValuesIn(secret, exposedUsers.ids);
    const QString name = names.nameOf(secret.location);
    for (api::KnownValue &row : rows) {
        row.user = exposedUsers.emails.at(row.userId);
        row.secret = name;
    }
    const auto placeOfRow = [](const api::KnownValue &row) { return std::tie(row.key, row.user); };
    std::ranges::sort(rows, std::less(), placeOfRow);
    if (after && after->at(1) == core::toText(secret.id))
        std::erase_if(rows, [&](const api::KnownValue &row) {
            return placeOfRow(row) <= std::tie(after->at(2), after->at(3));
        });
    return rows;
}

/// Adds their requests to as many of the first `secrets` as fit in memory, but at least one.
Result<std::vector<domain::SecretPast>> loadHistories(Transaction &tx,
                                                      const storage::ExposedUsers &exposedUsers,
                                                      std::span<const domain::SecretPast> secrets,
                                                      const api::SecretNames &names)
{
    constexpr qint64 maxHistoryBytes = 24 * memory::mebibyte;
    for (std::size_t count = secrets.size();; count /= 2) {
        try {
            const memory::BatchLimit limit(memory::BatchLimit::anyRows,
                                           count > 1 ? memory::BatchLimit::maxBytes
                                                     : maxHistoryBytes);
            return storage::known_values::withRequests(tx, exposedUsers, secrets.first(count));
        } catch (const memory::BatchLimit::Exceeded &) {
            if (count == 1)
                return failure(
                    core::ErrorCode::WrongState,
                    u"The history of %1 is too large for this report. Close its open requests, and archive old ones with “sb-server archive”."_s
                        .arg(core::quoted(names.nameOf(secrets.front().location))));
        }
    }
}

QSet<QUuid> idsWithPlainValues(const std::vector<domain::SecretPast> &secrets)
{
    QSet<QUuid> ids;
    for (const domain::SecretPast &secret : secrets) {
        if (secret.hasPlainValues)
            ids.insert(secret.id);
    }
    return ids;
}

/// Builds one page of the known-values report. The first page processes all secrets, because its
/// summary needs the totals.
Result<KnownValuesPage> knownValuesPageOf(Transaction &tx,
                                          const storage::ExposedUsers &exposedUsers,
                                          const domain::KeyPageRequest &page,
                                          const FindShownKeys &findShownKeys)
{
    constexpr std::size_t maxSecretsAtOnce = 100;
    std::size_t secretsAtOnce = maxSecretsAtOnce;
    const auto secrets = storage::known_values::listSecrets(tx, exposedUsers, page.after);
    const api::SecretNames names = storage::secret_names::load(tx);
    KnownValuesPage found;
    std::vector<api::KnownValue> &items = found.report.items;
    if (!page.after)
        found.report.summary = api::KnownValueSummary{};
    const auto isFull = [&] { return std::ssize(items) > page.limit; };
    for (std::size_t at = 0; at < secrets.size() && !(page.after && isFull());) {
        const auto some = loadHistories(
            tx, exposedUsers,
            std::span(secrets).subspan(at, std::min(secretsAtOnce, secrets.size() - at)), names);
        if (!some)
            return failure(some);
        at += some->size();
        secretsAtOnce = std::min(2 * some->size(), maxSecretsAtOnce);
        const auto shownKeys = findShownKeys(tx, idsWithPlainValues(*some));
        for (const domain::SecretPast &secret : *some) {
            auto rows = namedRowsOf(secret, exposedUsers, names, page.after);
            // Listing a key isn't enough to omit it, because its value may still be hidden.
            std::erase_if(rows, [&](const api::KnownValue &row) {
                return shownKeys.value(secret.id).contains(row.key);
            });
            if (found.report.summary)
                domain::addToSummary(*found.report.summary, rows);
            if (!isFull())
                std::ranges::move(rows, std::back_inserter(items));
        }
    }
    if (isFull()) {
        items.resize(static_cast<std::size_t>(page.limit));
        const api::KnownValue &last = items.back();
        found.next = QStringList{last.path, core::toText(last.secretId), last.key, last.user};
    }
    return found;
}

} // namespace

/// Audits an export. A caller could skip the first page by making up a cursor, so later pages are
/// audited too, unless the same export already has a recent event.
Result<void> ReportExport::audit(const domain::CallContext &call, const AuditEvent &event,
                                 bool isNewExport) const
{
    const auto done = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        if (!isNewExport &&
            storage::reports::hasRecentEvent(tx, call.actor.actor(), event.action, event.metadata))
            return MaybeAudited<bool>();
        return MaybeAudited<bool>{.events = {event}};
    });
    return done ? Result<void>() : Result<void>(failure(done));
}

Result<AccessReportPage> ReportExport::access(const domain::CallContext &call,
                                              const std::optional<QUuid> &projectId,
                                              const domain::KeyPageRequest &page) const
{
    const AuditEvent event{.action = u"report.access"_s,
                           .resource = u"report:access"_s,
                           .metadata = recordOfFilter({.projectId = projectId})};
    if (const auto audited = audit(call, event, !page.after && page.isFirstBatch); !audited)
        return failure(audited);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<AccessReportPage> {
        const auto leftOut =
            projectId ? domain::scopesOutsideProject(storage::coverage::readRules(tx), *projectId)
                      : std::vector<api::Scope>();
        auto rows = storage::reports::grants(tx, leftOut, m_passwordLogins, page);
        for (api::AccessReportRow &grant : rows.items)
            showEffect(grant);
        const QString note = archiveNoteOf(
            tx, std::nullopt, u"They are not reflected in the last request and last vote dates."_s);
        AccessReportPage found{.report = {.items = std::move(rows.items), .archiveNote = note},
                               .next = rows.next};
        if (page.after)
            return found;
        const auto sizes = storage::holdings::groupSizes(tx);
        for (const storage::ReportedGroupRole &given : storage::reports::groupRoles(tx, leftOut)) {
            const QString sentence =
                domain::groupRoleSentence(given.group, sizes.value(given.group), given.role,
                                          domain::grantPlaceText(given.scope, given.project));
            found.report.groups.append(u"%1 %2"_s.arg(sentence, given.workflowText).trimmed());
        }
        found.report.warnings = accountWarnings(tx);
        return found;
    });
}

api::Report<api::AccessReportRow> ReportExport::accessWarnings() const
{
    return {.warnings = m_unitOfWork.readOnce(accountWarnings)};
}

Result<RequestsReportPage> ReportExport::requests(const domain::CallContext &call,
                                                  const storage::ReportFilter &filter,
                                                  const domain::PageRequest &page) const
{
    const AuditEvent event{.action = u"report.requests"_s,
                           .resource = u"report:requests"_s,
                           .metadata = recordOfFilter(filter)};
    if (const auto audited = audit(call, event, !page.after && page.isFirstBatch); !audited)
        return failure(audited);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<RequestsReportPage> {
        auto rows = storage::reports::requests(tx, filter, page);
        for (api::RequestReportRow &row : rows.items)
            row.allKeys = row.allKeys || api::isValueKey(row.provider, row.keys.value(0));
        const QString note = gapNoteOf(tx, filter, u"They are not included in this report."_s);
        return RequestsReportPage{.report = {.items = std::move(rows.items), .archiveNote = note},
                                  .next = rows.next};
    });
}

Result<KnownValuesPage> ReportExport::knownValues(const domain::CallContext &call,
                                                  const storage::ExposedUserFilter &filter,
                                                  const domain::KeyPageRequest &page) const
{
    // The route has already checked audit.read.
    if (!domain::hasRoutePermission(call.actor, model::permissions::requestReadAll))
        return domain::lacksGlobally(model::permissions::requestReadAll);
    const storage::ExposedUsers exposedUsers = m_unitOfWork.readOnce(
        [&](Transaction &tx) { return storage::known_values::findExposedUsers(tx, filter); });
    if (const QString pasted = api::validateTypedAddress(filter.email.value_or(QString()));
        exposedUsers.ids.empty() && !pasted.isEmpty())
        return failure(core::ErrorCode::NotFound,
                       u"There is no such user. The name %1."_s.arg(pasted));
    // Fail for an unknown user, because an empty report would imply that the user knows no values.
    if (filter.namesUser() && exposedUsers.ids.empty())
        return filter.userId ? notFound(u"user")
                             : failure(core::ErrorCode::NotFound,
                                       u"There is no user with this email address."_s);
    AuditEvent event{.action = u"report.known_values"_s, .resource = u"report:known_values"_s};
    QString email;
    if (filter.namesUser()) {
        event.metadata.insert(u"user_id"_s, core::toText(exposedUsers.emails.begin()->first));
        email = exposedUsers.emails.begin()->second;
    }
    if (const auto audited = audit(call, event, !page.after && page.isFirstBatch); !audited)
        return failure(audited);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<KnownValuesPage> {
        auto found = knownValuesPageOf(tx, exposedUsers, page, m_findShownKeys);
        if (!found)
            return found;
        api::KnownValueReport &report = found->report;
        report.archiveNote = gapNoteOf(
            tx, {.since = exposedUsers.since},
            u"This report does not include values that users know from those requests."_s);
        if (report.summary)
            report.summary->text =
                domain::knownValuesSentence(*report.summary, email, !report.archiveNote.isEmpty());
        return found;
    });
}

} // namespace sb::services
