#include "cli/requests/view/key_view.h"

#include "cli/core/own_permissions.h"
#include "cli/terminal/table.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/contract/routes.h"
#include "shared/lock/distrust.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;

bool KeyPauses::pause()
{
    const auto time = std::exchange(m_next, std::min(m_next * 3 / 2, maxPause));
    return !m_end.hasExpired() && client::pauseFor(time, {});
}

QStringList alignedLines(const std::vector<QStringList> &rows)
{
    if (rows.empty())
        return {};
    // tableText() escapes every row except the head.
    QStringList head;
    for (const QString &cell : rows.front())
        head.append(terminalSafe(cell));
    QStringList lines =
        tableText(head, {rows.begin() + 1, rows.end()}).split(u'\n', Qt::SkipEmptyParts);
    for (QString &line : lines) {
        while (line.endsWith(u' '))
            line.chop(1);
    }
    return lines;
}

QStringList alignedValueLines(std::vector<QStringList> rows)
{
    constexpr qsizetype maxAlignedLength = 40;
    if (std::ranges::any_of(rows,
                            [](const auto &row) { return row[1].size() > maxAlignedLength; })) {
        for (QStringList &row : rows)
            row = {row.first(), row.sliced(1).join(u"  "_s).trimmed()};
    }
    return alignedLines(rows);
}

void printIndented(const QStringList &lines)
{
    for (const QString &line : lines)
        print(u"  "_s + line);
}

QString keyStateText(const api::AccessRequest &request, const api::KeyChange &key)
{
    // The agent reports an undo like any other change, so relabel the replaced and new keys as
    // restored.
    if (request.undoesId &&
        (key.state == api::KeyState::Replaced || key.state == api::KeyState::New))
        return u"restored"_s;
    return key.state == api::KeyState::Present ? QString() : key.state.text();
}

QStringList findingsOfKey(const api::AccessRequest &request, const QString &key)
{
    QStringList texts;
    if (!request.valueChecks)
        return texts;
    for (const api::ValueFinding &finding : request.valueChecks->findings) {
        if (finding.keyName == key)
            texts.append(finding.text);
    }
    return texts;
}

bool isPlainValue(const api::AccessRequest &request)
{
    return api::factsOf(request.targetProviderType).hasValueKey &&
           (request.targetKeys == QStringList{api::valueKey.toString()} ||
            (request.targetKeys.isEmpty() && !request.isPatch()));
}

QStringList keyAndSummaryLines(const api::AccessRequest &request)
{
    const bool hasValues = lock::showsValues(request);
    const api::KeyChanges changes = request.keyChanges.value_or(api::KeyChanges());
    std::vector<QStringList> rows;
    for (const api::KeyChange &key : changes.keys) {
        QStringList remarks = findingsOfKey(request, key.keyName) << key.note;
        const QString value = hasValues ? key.valueText : QString();
        QString state = value.isEmpty() ? keyStateText(request, key) : value;
        if (!terminalWidth()) {
            state = key.state.text();
            remarks.prepend(value);
        }
        remarks.removeAll(QString());
        // The summary names the unchanged keys.
        if (!hasValues || !key.isUnchanged.has_value() || !remarks.isEmpty())
            rows.push_back({key.keyName, state, remarks.join(u"; "_s)});
    }
    // The values are checked even if nothing is known about the secret's keys.
    for (const QString &key : changes.keys.empty() ? request.targetKeys : QStringList()) {
        if (const QStringList findings = findingsOfKey(request, key); !findings.isEmpty())
            rows.push_back({key, findings.join(u"; "_s)});
    }
    QStringList lines = alignedValueLines(std::move(rows));
    if (!changes.summaryText.isEmpty())
        lines.append(terminalSafe(api::withLocalTimes(changes.summaryText)));
    return lines;
}

QStringList keyChangeLines(const api::AccessRequest &request)
{
    QStringList lines = keyAndSummaryLines(request);
    if (request.valueChecks && !request.valueChecks->summaryText.isEmpty())
        lines.append(terminalSafe(request.valueChecks->summaryText));
    return lines;
}

void takePlainValues(api::AccessRequest &request, const api::AccessRequest &later)
{
    if (lock::showsValues(later))
        request.keyChanges = later.keyChanges;
}

void warnOfOmittedValues(const QString &what, const client::ApiError &error)
{
    printError(terminalSafe(
        u"The %1 was created, but its values could not be shown: %2"_s.arg(what, error.toText())));
}

QStringList keyDoubts(const api::KeyChanges &changes)
{
    QStringList doubts;
    for (const api::KeyChange &key : changes.keys) {
        // Skip replaced keys, since they do exist. If such a key represents the whole secret, the
        // request has a separate warning for that.
        if (key.isSuspicious && key.state != api::KeyState::Replaced)
            doubts.append(terminalSafe(u"Warning: The secret has no key “%1”.%2"_s.arg(
                key.keyName,
                key.note.isEmpty() ? QString() : u" The name is %1."_s.arg(key.note))));
    }
    return doubts;
}

bool awaitsKeys(const api::RequestPreview &preview, bool needsCurrentState)
{
    const api::KeyChanges &changes = preview.keyChanges;
    const bool isSettled = !needsCurrentState && changes.knownAt && keyDoubts(changes).isEmpty() &&
                           !preview.warnings.contains("malformed_json"_L1) &&
                           !preview.warnings.contains("unreadable_secret"_L1) &&
                           !preview.warnings.contains("replaces_whole_secret"_L1);
    return changes.isRefreshing && !isSettled;
}

api::RequestDraft previewDraftOf(const client::RequestDraft &draft, api::RequestType type,
                                 const QStringList &keys, const QStringList &removed)
{
    return {.type = type,
            .targetProviderType = draft.targetProviderType,
            .targetProviderConfig = draft.targetProviderConfig,
            .targetSecretRef = draft.targetSecretRef,
            .clusterName = draft.clusterName,
            .unnamedStore = draft.unnamedStore,
            .targetKeys = keys,
            .removedKeys = removed};
}

api::RequestPreview fetchPreview(Session &session, const api::RequestDraft &draft,
                                 const QDeadlineTimer &end, bool needsCurrentState)
{
    if (!mayList(contract::routes::secrets, [&] { return session.me(); }))
        return {};
    auto preview = session.tryCall(session.requests().preview, draft);
    KeyPauses pauses(end);
    while (preview && awaitsKeys(*preview, needsCurrentState) && pauses.pause())
        preview = session.tryCall(session.requests().preview, draft);
    if (preview)
        return *preview;
    // Without the preview, a change could have a misspelled key, or send a locked secret's value
    // to the server unencrypted.
    if (draft.type == api::RequestType::Patch &&
        (preview.error().isTransient() || preview.error().isForeign()))
        return session.orStop(std::move(preview));
    // If the draft is invalid, submitting it will report that.
    return {};
}

} // namespace sb::cli
