#include "cli/inventory/secret_view.h"

#include "cli/core/named_objects.h"
#include "cli/core/object_columns.h"
#include "cli/core/parsed_object.h"
#include "cli/core/value_text.h"
#include "cli/locks/order_view.h"
#include "cli/requests/view/inbox_view.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/api/secret_details.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QDeadlineTimer>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;
namespace names = contract::query_names;

namespace {

/// The API describes an executed delete as `changed`, and an executed restore as `undone`.
QString deletedOrRestored(const QJsonValue &entry)
{
    const QString kind = entry[u"kind"].toString();
    if (kind == "changed"_L1 && entry[u"deletes_secret"].toBool())
        return u"deleted"_s;
    return kind == "undone"_L1 && entry[u"restores_secret"].toBool() ? u"restored"_s : QString();
}

/// Returns the secret's discovery fields, which are among the fixed columns of piped output.
/// Returns an empty object if the secret is only known from a request.
QJsonObject discoveredMembers(Session &session, const QString &id)
{
    auto found = session.tryGet(contract::pathOf(routes::secret, {id}));
    if (!found && found.error().status == 404)
        return {};
    return session.orStop(std::move(found)).value.toObject();
}

std::vector<Column> secretColumns(bool isDiscovered)
{
    const Column keys{u"keys"_s, u"key_names"_s, Shown::InPipes};
    const Column change{u"a change needs"_s, u"change_approval_text"_s, Shown::InPipes};
    const Column read{u"a read needs"_s, u"read_approval_text"_s, Shown::InPipes};
    if (isDiscovered && !terminalWidth()) {
        // Piped columns are fixed, so they don't include every field.
        std::vector<Column> piped = columnsOf<api::DiscoveredSecret>();
        const QStringList omitted{u"secret_name"_s, u"project_name"_s, u"environment_type"_s,
                                  u"change_waits"_s, u"tags"_s};
        std::erase_if(piped, [&](const Column &one) { return omitted.contains(one.member); });
        piped.insert(piped.end(), {keys, change, read, {u"link"_s, u"url"_s}});
        return piped;
    }
    return {{u"requests need"_s, u"approval_text"_s, Shown::AtTerminal},
            {change.title, u"own_change_text"_s, Shown::AtTerminal},
            {read.title, u"own_read_text"_s, Shown::AtTerminal},
            {u"id"_s, u"id"_s},
            {u"secret"_s, u"location/effective_ref"_s, Shown::InPipes},
            {u"provider"_s, u"location/provider_type"_s},
            {u"cluster"_s, u"location/cluster_name"_s},
            {u"mount"_s, u"location/kv_mount"_s},
            {u"project"_s, u"project_name"_s},
            {u"environment"_s, u"environment"_s},
            {u"status"_s, u"state_text|state"_s, Shown::InPipes},
            {u"labels"_s, u"labels"_s},
            {u"version"_s, u"version"_s},
            {u"last seen"_s, u"last_seen_at"_s},
            {u"changed"_s, u"changed_text|changed_at"_s},
            {u"due"_s, u"due_text"_s},
            {u"changed outside"_s, u"changed_outside_at"_s},
            {u"outside changes"_s, u"watch_text"_s},
            change,
            read};
}

QJsonObject secretForPeople(QJsonObject fields, const api::SecretDetails &secret)
{
    if (terminalWidth() && !api::factsOf(secret.location.providerType).hasReadableVersions)
        fields.remove(u"version");
    fields[u"changed_text"] = api::withLocalTimes(secret.changedText);
    fields[u"due_text"] = api::withLocalTimes(secret.dueText);
    fields[u"change_approval_text"] = api::withLocalTimes(secret.changeApprovalText);
    fields[u"read_approval_text"] = api::withLocalTimes(secret.readApprovalText);
    const bool isOneRule = secret.changeApprovalText == secret.readApprovalText;
    fields[isOneRule ? u"approval_text"_s : u"own_change_text"_s] =
        api::withLocalTimes(secret.changeApprovalText);
    if (!isOneRule)
        fields[u"own_read_text"] = api::withLocalTimes(secret.readApprovalText);
    fields[u"tags_text"] = tagsText(secret.tags);
    if (secret.state == api::SecretState::Missing)
        fields[u"state_text"] = secret.state.text();
    if (secret.state == api::SecretState::Unknown)
        fields[u"state_text"] = u"unknown: only mentioned in a request"_s;
    if (!secret.outsideChanges)
        fields[u"watch_text"] = u"ignored for this secret"_s;
    QJsonArray keys;
    for (const api::SecretKey &key : secret.keys)
        keys.append(key.name);
    fields[u"key_names"] = keys;
    return fields;
}

void printSecretKeys(const api::SecretDetails &secret)
{
    const core::Timestamp now = core::SystemClock().now();
    // A locked secret has no plain values, whatever the server claims.
    const bool hasValues =
        std::ranges::any_of(secret.keys,
                            [](const auto &key) { return !key.valueText.isEmpty(); }) &&
        lockTextOf(secret).isEmpty();
    std::vector<QStringList> rows;
    rows.reserve(secret.keys.size());
    for (const api::SecretKey &key : secret.keys) {
        rows.push_back({key.name, key.lastSetAt ? u"last set by a request: "_s +
                                                      relativeTime(*key.lastSetAt, now)
                                                : QString()});
        if (hasValues)
            rows.back().insert(1, key.valueText.isEmpty() ? u"hidden"_s : key.valueText);
    }
    print(u"\nKeys"_s);
    printIndented(alignedValueLines(rows) << terminalSafe(api::withLocalTimes(secret.keysText)));
    print(QString());
}

/// Prints the running accesses in `open` if `isRunning` is true, and the other open requests
/// otherwise.
void printOpenRequests(Session &session, const QJsonArray &open, bool isRunning)
{
    QJsonArray rows;
    for (const QJsonValue &row : open) {
        if ((parsed<api::AccessRequest>(row.toObject()).status == api::RequestStatus::Executed) ==
            isRunning)
            rows.append(row);
    }
    if (rows.isEmpty())
        return;
    print(isRunning ? u"\nRunning accesses"_s : u"\nOpen requests"_s);
    if (terminalWidth())
        return printRequests(session, rows, false);
    std::vector<Column> columns = requestListColumns();
    // Drop the location columns, which would only repeat the secret's location.
    std::erase_if(columns, [](const Column &column) { return column.member.contains(u'/'); });
    (void)session.showList(rows, columns);
}

QStringList historyLines(const api::SecretHistoryEntry &entry)
{
    QStringList lines{entry.text};
    if (!entry.laterText.isEmpty())
        lines.append(api::withLocalTimes(entry.laterText));
    const QString set = entry.setSize ? u", in a set of %1"_s.arg(*entry.setSize) : QString();
    if (entry.requestId)
        lines.append(u"Request %1%2. %3"_s.arg(shortenedId(core::toText(*entry.requestId)), set,
                                               entry.approvalText));
    if (!entry.justification.isEmpty())
        lines.append(u"Reason: "_s + entry.justification.simplified());
    if (entry.undo)
        lines.append(u"Undone %1."_s.arg(undoneText(*entry.undo)));
    return lines;
}

} // namespace

QString tagsText(const std::vector<api::RequestTag> &tags)
{
    QStringList texts;
    for (const api::RequestTag &tag : tags)
        texts.append(tag.text);
    return texts.join(u", "_s);
}

int showHistory(Session &session, const QJsonValue &entries)
{
    if (isForPrograms(session) || entries.toArray().isEmpty())
        return session.showList(entries,
                                {{u"AT"_s, u"at"_s},
                                 {u"KIND"_s, u"kind"_s, Shown::Everywhere, deletedOrRestored},
                                 {u"WHO"_s, u"requester_email"_s},
                                 {u"KEYS"_s, u"keys"_s},
                                 {u"REQUEST"_s, u"request_id"_s},
                                 {u"UNDONE"_s, u"undo/at"_s},
                                 {u"APPROVAL"_s, u"approval_text"_s},
                                 {u"JUSTIFICATION"_s, u"justification"_s}});
    constexpr int minTextWidth = 20;
    for (const QJsonValue &each : entries.toArray()) {
        const auto entry = parsed<api::SecretHistoryEntry>(each.toObject());
        const QString time = u"  %1  "_s.arg(localTime(entry.at));
        const int room = terminalWidth().value_or(0) - static_cast<int>(time.size());
        QStringList lines;
        for (const QString &line : historyLines(entry))
            lines += wrapped(terminalSafe(line), std::max(room, minTextWidth));
        print(time + lines.join(u'\n' + QString(time.size(), u' ')));
    }
    return exit_codes::done;
}

int showSecret(Session &session, const QString &id)
{
    QJsonValue details =
        session.orStop(session.tryPost(contract::pathOf(routes::secretRefresh, {id}))).value;
    KeyPauses pauses{QDeadlineTimer(maxWaitForKeys)};
    // The response to the refresh never has plain values.
    for (bool lacksValues = details[u"lists_plain_keys"].toBool();
         (details[u"is_refreshing"].toBool() && pauses.pause()) || lacksValues; lacksValues = false)
        details = session.get(contract::pathOf(routes::secretDetails, {id})).value;
    const auto secret = parsed<api::SecretDetails>(details.toObject());
    const QString ownId = core::toText(secret.id);
    const QJsonArray open = fetchAll(session, contract::pathOf(routes::requests),
                                     {{names::secretId, ownId}, {names::open, u"true"_s}});
    const auto history =
        session.get(contract::pathOf(routes::secretHistory, {ownId}), {{names::limit, u"10"_s}});
    const QJsonObject discovered = discoveredMembers(session, ownId);
    QJsonObject all = secret.source;
    for (auto member = discovered.begin(); member != discovered.end(); ++member)
        all.insert(member.key(), member.value());
    all[u"open_requests"] = open;
    all[u"history"] = history.value;
    const QString lockText = lockTextOf(secret);
    if (!lockText.isEmpty())
        all[u"lock_text"] = lockText;
    if (session.form() == OutputForm::Json)
        return session.showObject(all, {});

    const QJsonObject fields = secretForPeople(all, secret);
    if (terminalWidth()) {
        (void)session.showObject(fields, {{u"secret"_s, u"secret_name|location/effective_ref"_s},
                                          {u"state"_s, u"tags_text|state_text"_s}});
        printSecretKeys(secret);
    }
    const int shown = session.showObject(fields, secretColumns(!discovered.isEmpty()));
    if (!lockText.isEmpty())
        print(u"%1 %2"_s.arg(u"lock:"_s, -18).arg(lockText));
    // The link is not wrapped, so that a terminal can open it.
    if (terminalWidth() && !secret.url.isEmpty())
        print(u"%1 %2"_s.arg(u"link:"_s, -18).arg(terminalSafe(secret.url)));
    printOpenRequests(session, open, false);
    printOpenRequests(session, open, true);
    if (!history.value.toArray().isEmpty()) {
        print(u"\nHistory"_s);
        (void)showHistory(session, history.value);
    }
    if (!terminalWidth() && secret.state == api::SecretState::Missing)
        printNote(terminalSafe(api::withLocalTimes(secret.keysText)));
    if (!secret.historyNote.isEmpty())
        printNote(terminalSafe(secret.historyNote));
    if (terminalWidth() && !secret.watchNote.isEmpty())
        printNote(terminalSafe(secret.watchNote));
    if (!history.nextCursor.isEmpty())
        printNote(u"To see older entries: sbctl secret history "_s + ownId);
    return shown;
}

} // namespace sb::cli
