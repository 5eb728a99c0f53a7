#include "console/inventory/secret_content.h"

#include "console/locks/known_locks.h"
#include "console/requests/fields/key_card.h"
#include "console/requests/text/request_words.h"
#include "console/style/text_style.h"
#include "console/tables/columns.h"
#include "console/texts/key_text.h"
#include "console/texts/permission_text.h"
#include "console/texts/secret_text.h"
#include "console/texts/store_type.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"

#include <algorithm>
#include <map>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::HistoryKind;
using api::SecretDetails;
using api::SecretHistoryEntry;

namespace {

QString absenceText(const SecretDetails &secret)
{
    if (secret.state == api::SecretState::Present)
        return {};
    return secret.state == api::SecretState::Missing
               ? tr("This secret is missing. The agent can no longer find it.")
               : tr("No agent has seen this secret yet.");
}

std::vector<Fact> factsOfSecret(const SecretDetails &secret)
{
    const auto timeText = [](const std::optional<core::Timestamp> &time) {
        return time ? exactText(*time) : QString();
    };
    const bool hasVersion = api::factsOf(secret.location.providerType).hasReadableVersions;
    return {{tr("Environment"), secret.environment
                                    ? tr("%1 in %2").arg(*secret.environment, secret.projectName)
                                    : QString()},
            {tr("Store"), storeText(requestAbout(secret, api::RequestType::Read))},
            {tr("Keys"), api::withLocalTimes(secret.keysText)},
            {tr("Last changed"), secret.changedText.isEmpty()
                                     ? timeText(secret.changedAt)
                                     : api::withLocalTimes(secret.changedText)},
            {tr("Last seen"), timeText(secret.lastSeenAt)},
            {tr("Version"), hasVersion ? secret.version : QString()},
            {tr("ID"), core::toText(secret.id), true}};
}

/// Returns a column's title: the environment, or the secret's full name if another column has the
/// same environment.
QString titleOfColumn(const SecretDetails &secret, const std::vector<ComparedSecret> &all)
{
    const auto isThere = [&](const ComparedSecret &each) {
        return each.details.environment == secret.environment;
    };
    return oneLine(secret.environment && std::ranges::count_if(all, isThere) == 1
                       ? *secret.environment
                       : secret.shownName());
}

CardLine headOfKeys(const std::vector<ComparedSecret> &secrets)
{
    CardLine line;
    for (const auto &[secret, open] : secrets) {
        Sentence title;
        title.addLink(titleOfColumn(secret, secrets), open, Emphasis::Bold);
        if (!open)
            title.add(tr(" · this secret"), Emphasis::Muted);
        line.cells.push_back({.text = title,
                              .tip = u"%1: %2"_s.arg(oneLine(secret.shownName()),
                                                     api::withLocalTimes(secret.keysText))});
    }
    return line;
}

/// Returns one cell of the key comparison. `key` is null if the secret isn't known to have that
/// key.
Cell cellOfKey(const api::SecretKey *key, const SecretDetails &secret, const QString &column,
               bool showsValues)
{
    const auto grey = [](const QString &text) { return Sentence().add(text, Emphasis::Muted); };
    if (key) {
        const QString lastSet = lastSetText(*key);
        if (!showsValues || key->valueText.isEmpty())
            return {.check = Cell::Check::Yes,
                    .text = grey(lastSet.isEmpty() ? tr("present") : lastSet)};
        // No check mark, which would suggest that the values match.
        return {.text = key->value ? sentenceOfValue(key->valueText) : grey(key->valueText),
                .tip = lastSet};
    }
    const QString tip = api::withLocalTimes(secret.keysText);
    if (secret.state == api::SecretState::Missing)
        return {.text = grey(knownDeleteOf(secret) ? tr("secret deleted") : tr("secret missing")),
                .tip = tip};
    if (!secret.keysKnownAt)
        return {.text = grey(tr("unknown")), .tip = tip};
    // A chip must fit on one line, so leave out long column titles.
    constexpr qsizetype longestTitle = 14;
    return {
        .chip = {column.size() > longestTitle ? tr("not present") : tr("not in %1").arg(column)},
        .tip = tip};
}

std::vector<CardLine> linesOfRules(const std::vector<ComparedSecret> &secrets)
{
    const auto lineOf = [&](const QString &name, QString SecretDetails::*rule) {
        CardLine line{.name = name, .lead = name};
        for (const ComparedSecret &each : secrets)
            line.cells.push_back(
                {.text = oneLine(withoutFullStop(api::withLocalTimes(each.details.*rule)))});
        return line;
    };
    if (std::ranges::all_of(secrets, [](const ComparedSecret &each) {
            return each.details.changeApprovalText == each.details.readApprovalText;
        }))
        return {lineOf(tr("A request needs"), &SecretDetails::changeApprovalText)};
    return {lineOf(tr("A change needs"), &SecretDetails::changeApprovalText),
            lineOf(tr("A read needs"), &SecretDetails::readApprovalText)};
}

QString historyIcon(const SecretHistoryEntry &entry)
{
    if (entry.kind == HistoryKind::Changed)
        return u"patch"_s;
    if (entry.kind == HistoryKind::Read)
        return u"reveal"_s;
    return entry.kind == HistoryKind::Undone ? u"undo"_s : u"warning"_s;
}

Tone historyTone(const SecretHistoryEntry &entry)
{
    if (entry.kind == HistoryKind::Changed || entry.kind == HistoryKind::Undone)
        return Tone::Good;
    return entry.kind == HistoryKind::Read ? Tone::Info : Tone::Bad;
}

QString summaryOfEntry(const SecretHistoryEntry &entry)
{
    if (entry.undo && !entry.undo->requesterName.isEmpty())
        return tr("%1 Undone %2 by %3.")
            .arg(entry.text, relativeText(entry.undo->at), oneLine(entry.undo->requesterName));
    if (entry.undo)
        return tr("%1 Undone %2.").arg(entry.text, relativeText(entry.undo->at));
    return u"%1 %2"_s.arg(entry.text, api::withLocalTimes(entry.laterText)).trimmed();
}

} // namespace

std::optional<KnownDelete> knownDeleteOf(const SecretDetails &secret)
{
    if (secret.state != api::SecretState::Missing || secret.deletedText.isEmpty())
        return std::nullopt;
    return KnownDelete{.text = oneLine(api::withLocalTimes(secret.deletedText)),
                       .requestId = secret.deleteRequestId.value_or(QUuid())};
}

SecretDetails detailsOfRow(const api::DiscoveredSecret &row)
{
    const auto ifSet = [](const QString &text) {
        return text.isEmpty() ? std::nullopt : std::optional(text);
    };
    return {.id = row.id,
            .location = {.providerType = row.providerType,
                         .clusterName = ifSet(row.clusterName),
                         .kvMount = ifSet(mountOf(row)),
                         .effectiveRef = row.secretRef},
            .secretName = row.secretName,
            .projectId = row.projectId,
            .projectName = row.projectName,
            .environment = row.environment,
            .environmentType = row.environmentType,
            .state = row.status == api::SecretStatus::Present ? api::SecretState::Present
                                                              : api::SecretState::Missing,
            .labels = row.labels,
            .version = row.version,
            .lastSeenAt = row.lastSeenAt,
            .changedOutsideAt = row.changedOutsideAt,
            .source = row.source};
}

api::AccessRequest requestAbout(const SecretDetails &secret, api::RequestType type)
{
    api::AccessRequest request{.type = type,
                               .targetProviderType = secret.location.providerType,
                               .targetSecretRef = secret.location.effectiveRef,
                               .kvMount = secret.location.kvMount,
                               .clusterName = secret.location.clusterName,
                               .projectId = secret.projectId,
                               .environment = secret.environment};
    if (request.kvMount)
        request.targetProviderConfig.insert(u"kvMount"_s, *request.kvMount);
    return request;
}

QStringList keyNamesOf(const SecretDetails &secret)
{
    QStringList names;
    for (const api::SecretKey &key : secret.keys)
        names.append(key.name);
    return names;
}

bool hasPlainKeys(const SecretDetails &secret)
{
    if (secret.isLocked ||
        std::ranges::all_of(secret.keys, &QString::isEmpty, &api::SecretKey::valueText))
        return false;
    const FoundLock locked = ownLockAt(secret.location);
    return locked && !*locked;
}

DetailContent contentOfSecret(const SecretDetails &secret, const Callback &acknowledge)
{
    DetailContent content{.title = secret.shownName(), .details = factsOfSecret(secret)};
    if (secret.environmentType == api::EnvironmentType::Prod)
        content.chips.push_back({tr("Production"), Tone::Production});
    const api::Location &place = secret.location;
    content.line
        .addItem(tr("Store %1")
                     .arg(oneLine(place.clusterName.value_or(storeTypeName(place.providerType)))))
        .addItem(withoutFullStop(api::withLocalTimes(secret.dueText)),
                 secret.dueAt && *secret.dueAt <= currentTime() ? Emphasis::Alarm : Emphasis::None)
        .addItem(secret.outsideChanges ? QString() : tr("Outside changes are ignored"))
        .addItem(oneLine(labelsText(secret.labels)));
    if (secret.changedOutsideAt)
        content.notes.push_back(
            {.tone = Tone::Bad,
             .text = tr("Changed outside Secret Broker, detected %1.")
                         .arg(api::laterText(*secret.changedOutsideAt)),
             .action = {
                 .name = u"acknowledge"_s,
                 .text = secret.mayEdit ? tr("Mark as expected") : QString(),
                 .run = acknowledge,
                 .what = tr("Dismiss this warning and record the dismissal in the audit trail")}});
    const auto deleted = knownDeleteOf(secret);
    content.notes.push_back(
        {.tone = secret.state == api::SecretState::Missing && !deleted ? Tone::Bad : Tone::Info,
         .text = deleted ? deleted->text : absenceText(secret)});
    content.notes.push_back({.text = lockFact(place, secret.isLocked).value});
    return content;
}

Note noteOfOpenRequest(const api::AccessRequest &request, const Callback &open)
{
    const QString action = summaryOf(request).action;
    const QString who = oneLine(requesterNameText(request));
    const QString text =
        request.isPending()
            ? tr("%1 wants to %2 (%3 approvals).").arg(who, oneLine(action), voteCountText(request))
            : tr("%1 requested to %2 (%3).").arg(who, oneLine(action), statusOf(request).text);
    return {.text = text,
            .action = {.name = u"showRequest"_s,
                       .text = tr("Show request"),
                       .run = open,
                       .what = tr("Open the request in the inbox")}};
}

Section sectionOfKeys(const std::vector<ComparedSecret> &secrets,
                      const std::function<Tick(const QString &key)> &tickOf)
{
    std::map<QString, std::vector<const api::SecretKey *>> columnsByKey;
    std::vector<bool> showsValues;
    for (std::size_t column = 0; column < secrets.size(); ++column) {
        showsValues.push_back(hasPlainKeys(secrets[column].details));
        for (const api::SecretKey &key : secrets[column].details.keys)
            columnsByKey.try_emplace(key.name, secrets.size()).first->second[column] = &key;
    }
    const SecretDetails &own = secrets.front().details;
    Section section{.name = u"keys"_s, .title = tr("Keys"), .rest = linesOfRules(secrets)};
    for (const auto &[name, keys] : columnsByKey) {
        CardLine line{
            .name = tr("Key"), .tick = keys.front() ? tickOf(name) : Tick(), .lead = name};
        for (std::size_t column = 0; column < secrets.size(); ++column) {
            const SecretDetails &secret = secrets[column].details;
            line.cells.push_back(cellOfKey(keys[column], secret, titleOfColumn(secret, secrets),
                                           showsValues[column]));
        }
        section.lines.push_back(std::move(line));
    }
    // A long card is folded, so move the differences to the top, where they stay visible.
    constexpr std::size_t keysAboveFold = 8;
    if (section.lines.size() > keysAboveFold)
        std::ranges::stable_partition(section.lines, [](const CardLine &line) {
            return std::ranges::any_of(line.cells,
                                       [](const Cell &cell) { return !cell.chip.text.isEmpty(); });
        });
    if (secrets.size() > 1) {
        section.aside = std::ranges::any_of(secrets, hasPlainKeys, &ComparedSecret::details)
                            ? tr("Only plain values are shown.")
                            : tr("Names only. Values are not compared.");
        section.lines.insert(section.lines.begin(), headOfKeys(secrets));
    }
    if (own.keys.empty() || secrets.size() == 1)
        section.aside = knownDeleteOf(own) ? tr("None") : api::withLocalTimes(own.keysText);
    // The section's title already says “Keys”, so just show the number.
    if (section.aside == counted(static_cast<int>(own.keys.size()), u"key"_s, u"keys"_s) + u'.')
        section.aside = QString::number(own.keys.size());
    return section;
}

TimelineEntry stepOfHistory(const SecretHistoryEntry &entry, const Callback &open,
                            const Callback &undo)
{
    TimelineEntry step{.icon = historyIcon(entry), .tone = historyTone(entry), .at = entry.at};
    const QString summary = summaryOfEntry(entry);
    if (!entry.requestId) {
        step.title = summary;
        return step;
    }
    const QString name = summary.startsWith(entry.requesterName) ? entry.requesterName : QString();
    step.title.add(name, Emphasis::Bold);
    // Also show the email address, because people can choose any name.
    if (name != entry.requesterEmail)
        step.title.add(u' ' + entry.requesterEmail, Emphasis::Muted);
    step.title.add(summary.mid(name.size()));
    if (entry.mayOpenRequest)
        step.title.add(u" "_s).addLink(tr("Show request"), open);
    step.note =
        Sentence()
            .addItem(entry.justification.isEmpty() ? QString()
                                                   : tr("“%1”").arg(oneLine(entry.justification)))
            .addItem(withoutFullStop(entry.approvalText))
            .text;
    if (entry.mayUndo)
        step.action = {
            .name = u"undo"_s,
            .text = entry.setId ? tr("Undo set…") : tr("Undo…"),
            .run = undo,
            .what = entry.setId
                        ? tr("Request to revert this secret, or all that its set changed")
                        : tr("Request to revert the keys to their state before this change")};
    return step;
}

std::vector<Column<SecretHistoryEntry>> historyColumns()
{
    using Entry = SecretHistoryEntry;
    Column<Entry> when = timeColumn(u"at"_s, tr("When"), 184, &Entry::at);
    // Show the date instead of a relative time, because people look for a particular day, such as
    // last Tuesday.
    when.text = [](const Entry &row) { return api::laterText(row.at); };
    return {when,
            {.id = u"text"_s,
             .title = tr("What"),
             .text = summaryOfEntry,
             .width = 240,
             .isName = true,
             .icon = historyIcon},
            textColumn(u"requester"_s, tr("Requester"), 136, &Entry::requesterEmail),
            textColumn(u"approval"_s, tr("Approval"), 160, &Entry::approvalText),
            textColumn(u"justification"_s, tr("Reason"), 160, &Entry::justification)};
}

} // namespace sb::console
