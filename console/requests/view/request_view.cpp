#include "console/requests/view/request_view.h"

#include "console/locks/known_locks.h"
#include "console/requests/view/set_members.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/lock/distrust.h"
#include "shared/lock/order_request.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

Sentence sentenceOf(const AccessRequest &request)
{
    const api::RequestSummary summary = summaryOf(request);
    const QString place = request.summary ? summary.place : request.effectiveRef;
    QString text = summary.sentence;
    if (request.summary && text.endsWith(u'.'))
        text.chop(1);
    // For a deletion or restore, also match the words after the secret's name, because the name
    // could occur again later in the sentence.
    const qsizetype at =
        text.lastIndexOf(request.deletesOrRestores() ? u"%1 with all"_s.arg(place) : place);
    if (at < 0)
        return oneLine(text);
    return Sentence(oneLine(text.left(at)))
        .add(oneLine(place), Emphasis::Link)
        .add(oneLine(text.mid(at + place.size())));
}

Sentence greyLineOf(const AccessRequest &request, const NameOf &projectName)
{
    Sentence line;
    // Only mention the environment if it isn't part of the path, as it usually is.
    const QString environment = request.environment.value_or(QString());
    if (!environment.isEmpty() && !request.effectiveRef.split(u'/').contains(environment))
        line.addItem(oneLine(environmentOf(request, projectName)));
    const std::chrono::seconds left(request.expiresAt.seconds() - currentTime().seconds());
    line.addItem(tr("Requested %1").arg(relativeText(request.createdAt)));
    if (request.isPending())
        line.addItem(left.count() > 0 ? tr("Expires in %1").arg(spanText(left)) : tr("Expired"),
                     left < std::chrono::hours(1) ? Emphasis::Caution : Emphasis::None);
    if (request.history && request.history->isFirstForProject)
        line.addItem(tr("First request in this project"), Emphasis::Bold);
    return line;
}

/// Describes when and by whom the secret was last changed, leaving out what the list of keys
/// already shows.
QString lastUpdateText(const AccessRequest &request)
{
    const api::RequestHistory history = request.history.value_or(api::RequestHistory());
    if (!history.lastChangeAt)
        return {};
    const api::KeyChanges changes = request.keyChanges.value_or(api::KeyChanges());
    const bool isTimeShown = std::ranges::any_of(changes.keys, [&](const api::KeyChange &key) {
        return key.lastSetAt >= history.lastChangeAt;
    });
    if (!isTimeShown)
        return tr("Secret last updated through Secret Broker %1 by %2.")
            .arg(relativeText(*history.lastChangeAt), oneLine(history.lastChangeBy));
    return history.lastChangeBy == request.requesterName
               ? QString()
               : tr("Secret last updated through Secret Broker by %1.")
                     .arg(oneLine(history.lastChangeBy));
}

/// Returns the request's key changes, without any values that the server reports for a locked
/// secret.
api::KeyChanges trustedKeyChangesOf(const AccessRequest &request)
{
    api::KeyChanges changes = request.keyChanges.value_or(api::KeyChanges());
    if (lock::showsValues(request))
        return changes;
    for (api::KeyChange &key : changes.keys) {
        key.valueText.clear();
        key.isUnchanged.reset();
    }
    return changes;
}

/// Shows a plain key's values instead of its state, and moves the remarks below them.
CardLine withValues(CardLine line, const api::KeyChange &change)
{
    line.title = sentenceOfValue(change.valueText);
    line.note = std::exchange(line.text, {});
    if (!change.isSuspicious)
        line.chip = {};
    return line;
}

CardLine lineOfKey(const AccessRequest &request, const QString &key, const api::KeyChange *known)
{
    const bool isRemoved = request.removedKeys.contains(key);
    const bool isSuspicious = known && known->isSuspicious;
    CardLine line{.name = tr("Key"), .lead = oneLine(key), .text = findingsOf(request, key)};
    const Tone removal = request.isPending() ? Tone::Warning : Tone::Neutral;
    if (known)
        line.chip = {labelOfKeyState(known->state),
                     known->state == api::KeyState::Removed ? removal : Tone::Neutral};
    Emphasis noteEmphasis = Emphasis::None;
    if (isSuspicious) {
        line.chip.tone = toneOfSuspiciousKey(*known);
        noteEmphasis = line.chip.tone == Tone::Bad ? Emphasis::Alarm : Emphasis::Caution;
    }
    if (isRemoved && !known)
        line.chip = {tr("remove"), removal};
    else if (isRemoved && known->state != api::KeyState::Removed)
        line.text.addItem(tr("remove"));
    if (api::isOfWholeSecret(request))
        line.text.addItem(tr("entire secret"), Emphasis::Bold);
    if (known && known->lastSetAt)
        line.aside = tr("last set %1").arg(relativeText(*known->lastSetAt));
    else if (known)
        line.text.addItem(oneLine(known->note), noteEmphasis);
    if (request.generatedValues.contains(key))
        line.text.addItem(oneLine(randomValueText(request, key)));
    for (const api::AskedValue &value : request.askedValues) {
        // Strip the leading key name and colon that askedValueLines() includes.
        if (value.keyName == key)
            line.text.addItem(oneLine(
                api::askedValueLines({value}, request.isPending()).front().mid(key.size() + 2)));
    }
    return known && !known->valueText.isEmpty() ? withValues(line, *known) : line;
}

CardLine labelledLine(const QString &label, const QString &text)
{
    return {.name = label, .lead = label, .text = oneLine(text)};
}

/// Returns the full version of a long text, for display below the keys. Only an excerpt is shown
/// above them.
CardLine lineOfFullText(const QString &caption, const QString &text)
{
    return {.name = caption, .text = isLongQuote(text) ? text : QString(), .caption = caption};
}

QString captionOfComment(const AccessRequest &request, const api::Comment &comment)
{
    return (comment.requestId == request.id ? tr("%1 commented %2")
                                            : tr("%1 commented on the earlier request %2"))
        .arg(oneLine(authorText(comment)), relativeText(comment.createdAt));
}

std::vector<CardLine> linesOfQuotes(const AccessRequest &request)
{
    std::vector<CardLine> lines{lineOfFullText(tr("Full reason"), request.justification)};
    for (const api::Comment &comment : request.colleagueComments)
        lines.push_back(
            lineOfFullText(request.colleagueComments.size() == 1
                               ? tr("Full comment")
                               : tr("Full comment by %1").arg(oneLine(authorText(comment))),
                           comment.text));
    if (!request.correction)
        return lines;
    for (const api::Comment &comment : request.correction->comments) {
        if (!std::ranges::contains(request.colleagueComments, comment.id, &api::Comment::id))
            lines.push_back({.name = tr("Earlier comment"),
                             .text = comment.text,
                             .caption = captionOfComment(request, comment)});
    }
    return lines;
}

CardLine lineOfCorrection(const AccessRequest &request)
{
    QStringList changes = request.correction.value_or(api::Correction()).changes;
    for (QString &change : changes)
        change = oneLine(api::withLocalTimes(change));
    return {.name = tr("Correction"), .lead = tr("Correction"), .text = changes.join(u'\n')};
}

/// Describes an undo. If the list of keys already shows what is restored or removed, the text only
/// names the version. For a store without undo, says why there is none.
QString undoRemark(const AccessRequest &request)
{
    if (lacksUndo(request))
        return tr("Not available, because this store doesn't keep earlier versions");
    if (!request.undoesId || !request.keyChanges || request.keyChanges->keys.empty())
        return api::undoText(request);
    const QString version = request.undone.value(u"version_before").toString();
    return version.isEmpty() ? QString() : tr("Back to version %1").arg(version);
}

std::vector<Chip> chipsOfSet(const AccessRequest &member, const api::RequestSet &set)
{
    std::vector<Chip> chips;
    if (member.isProduction())
        chips.push_back({tr("Production"), Tone::Production});
    if (set.counts.pending == 0)
        chips.push_back({statusOfSet(set).text, statusOfSet(set).tone});
    return chips;
}

Sentence greyLineOfSet(const AccessRequest &member, const api::RequestSet &set)
{
    return Sentence(tr("Set of %1").arg(set.size))
        .addItem(tr("Requested %1").arg(relativeText(member.createdAt)));
}

} // namespace

CardLine lineOfReason(const AccessRequest &request, const QString &reason)
{
    const QString name = requesterNameText(request);
    const QString address = requesterText(request).sliced(name.size());
    return {.name = tr("Reason"),
            .text = reason.isEmpty() ? Sentence().add(tr("None"), Emphasis::Muted)
                                     : Sentence(excerptOf(reason)),
            .caption = tr("%1's reason").arg(oneLine(name)) + oneLine(address)};
}

std::vector<CardLine> linesOfKeys(const AccessRequest &request)
{
    if (api::createsDatabaseUser(request))
        return {};
    const api::KeyChanges changes = trustedKeyChangesOf(request);
    QHash<QString, const api::KeyChange *> known;
    QStringList keys;
    for (const api::KeyChange &change : changes.keys) {
        known.insert(change.keyName, &change);
        keys.append(change.keyName);
    }
    keys += request.targetKeys;
    keys.removeDuplicates();
    // Put the keys that need review first, because a long list is collapsed.
    QSet<QString> withProblem;
    for (const api::ValueChecks checks = request.valueChecks.value_or(api::ValueChecks());
         const api::ValueFinding &finding : checks.findings) {
        if (finding.isProblem())
            withProblem.insert(finding.keyName);
    }
    // The server's summary names the unchanged keys.
    keys.removeIf([&](const QString &key) {
        const api::KeyChange *change = known.value(key);
        return change && change->isUnchanged.has_value() && findingsOf(request, key).text.isEmpty();
    });
    const auto rank = [&](const QString &key) {
        const api::KeyChange *change = known.value(key);
        if ((change && change->isSuspicious) || withProblem.contains(key))
            return 0;
        return request.removedKeys.contains(key) ||
                       (change && change->state == api::KeyState::Removed)
                   ? 1
                   : 2;
    };
    std::stable_sort(keys.begin(), keys.end(), [&](const QString &left, const QString &right) {
        return rank(left) < rank(right);
    });
    std::vector<CardLine> lines;
    if (request.targetKeys.isEmpty())
        lines.push_back({.text = Sentence().add(api::factsOf(request.targetProviderType).hasValueKey
                                                    ? tr("The whole value")
                                                    : tr("All keys in the secret"),
                                                Emphasis::Bold)});
    for (const QString &key : std::as_const(keys))
        lines.push_back(lineOfKey(request, key, known.value(key)));
    return lines;
}

Sentence plainKeyTableOf(const AccessRequest &request)
{
    if (!lock::showsValues(request))
        return {};
    const api::KeyChanges changes = request.keyChanges.value_or(api::KeyChanges());
    const std::vector<CardLine> lines = linesOfKeys(request);
    // One long name must not push all values to the right.
    constexpr qsizetype maxNameWidth = 24;
    qsizetype width = 0;
    for (const CardLine &line : lines)
        width = std::max(width, std::min(line.lead.size(), maxNameWidth));
    Sentence table;
    for (const CardLine &line : lines) {
        table.add(line.lead.leftJustified(width), Emphasis::Key);
        for (const Sentence &part : {line.title, Sentence(line.chip.text), line.note, line.text}) {
            if (!part.text.isEmpty())
                table.add(u"  "_s, Emphasis::Mono).append(part);
        }
        table.add(u"\n"_s);
    }
    table.add(oneLine(api::withLocalTimes(changes.summaryText)), Emphasis::Muted);
    if (table.text.endsWith(u'\n'))
        table.text.chop(1);
    return table;
}

std::vector<CardLine> linesBelowKeys(const AccessRequest &request)
{
    const Fact protection = lockFact(lock::shownLocationOf(request), request.isSigned());
    const QString keyCheck =
        api::withLocalTimes(request.keyChanges.value_or(api::KeyChanges()).summaryText);
    std::vector<CardLine> lines{
        {.name = tr("Key check"),
         .text = api::createsDatabaseUser(request)
                     ? QString()
                     : u"%1 %2"_s.arg(keyCheck, lastUpdateText(request)).trimmed()},
        {.name = tr("Value check"),
         .text = oneLine(request.valueChecks.value_or(api::ValueChecks()).summaryText)},
        labelledLine(tr("Undo"), undoRemark(request)),
        labelledLine(tr("Access"), api::accessText(request, currentTime())),
        labelledLine(tr("Not before"), api::notBeforeText(request, currentTime())),
        labelledLine(tr("Next due"), request.dueAt ? api::laterText(*request.dueAt) : QString()),
        labelledLine(tr("Version"), versionText(request)),
        labelledLine(protection.name, protection.value),
        labelledLine(tr("Pipeline"), request.pipelineText),
        labelledLine(tr("Ticket"), request.ticket),
        lineOfCorrection(request)};
    for (const api::DatabaseUser &user : request.databaseUsers) {
        if (user.isFolded)
            continue;
        CardLine line = labelledLine(tr("Database user"), api::withLocalTimes(user.text));
        if (user.isExpiredUnconfirmed)
            line.chip = {tr("Not confirmed"), Tone::Neutral};
        else if (user.state == api::DatabaseUserState::NotRemoved)
            line.chip = {tr("Not removed"), Tone::Bad};
        lines.push_back(std::move(line));
    }
    lines.push_back(labelledLine(tr("Other users"), request.foldedUsersText));
    return lines;
}

void showHeadline(Headline &headline, const AccessRequest &request, const NameOf &projectName,
                  const std::function<void()> &openSecret)
{
    std::vector<Chip> chips;
    if (request.isProduction())
        chips.push_back({tr("Production"), Tone::Production});
    if (const ShownStatus status = checkedStatusOf(request); !request.isPending())
        chips.push_back(
            {request.isToReview() ? tr("%1, needs review").arg(status.text) : status.text,
             status.tone});
    headline.title().setSentence(sentenceOf(request), false, openSecret);
    headline.showLine(chips, greyLineOf(request, projectName));
}

void showHeadlineOfSet(Headline &headline, const AccessRequest &entry, const api::RequestSet &set)
{
    QString sentence = oneLine(summaryOf(entry).sentence);
    if (sentence.endsWith(u'.'))
        sentence.chop(1);
    headline.title().setSentence(sentence);
    headline.showLine(chipsOfSet(entry, set), greyLineOfSet(entry, set));
}

void showHeadlineOfBatch(Headline &headline, const RequestBatch &batch, const NameOf &projectName)
{
    const AccessRequest &first = batch.requests.front();
    headline.title().setSentence(tr("%1 wants to %2 in %3")
                                     .arg(oneLine(requesterNameText(first)),
                                          actionOfBatch(batch.requests),
                                          oneLine(environmentOf(first, projectName))));
    Sentence line(counted(static_cast<int>(batch.requests.size()), tr("request"), tr("requests")));
    if (batch.different > 0)
        line.addItem(counted(batch.different, tr("request differs and is listed separately"),
                             tr("requests differ and are listed separately")));
    headline.showLine({}, line);
}

RequestView::RequestView(QWidget *parent)
    : QWidget(parent), m_reason(new Card(this)), m_warnings(new WarningNotes(this)),
      m_comment(new Banner(this)), m_card(new Card(this))
{
    m_reason->setObjectName(u"requestReason"_s);
    m_comment->setObjectName(u"colleagueComment"_s);
    m_card->setObjectName(u"requestKeys"_s);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    for (QWidget *part : std::initializer_list<QWidget *>{m_reason, m_warnings, m_comment, m_card})
        column->addWidget(part);
    connect(m_warnings, &WarningNotes::actionTriggered, this, &RequestView::otherRequestWanted);
}

void RequestView::setRequest(const AccessRequest &request)
{
    m_warnings->setWarnings(warningsOf(request), 1,
                            request.otherRequestId ? tr("Show the other request") : QString());
    Sentence comments;
    for (const api::Comment &comment : request.colleagueComments)
        comments.add(comments.text.isEmpty() ? QString() : u"\n"_s)
            .add(captionOfComment(request, comment), Emphasis::Bold)
            .add(u'\n' + excerptOf(comment.text));
    showComments(comments);
    m_reason->setLines({}, {lineOfReason(request, request.justification)});
    std::vector<CardLine> rest = linesBelowKeys(request);
    std::ranges::move(linesOfQuotes(request), std::back_inserter(rest));
    m_card->setLines(linesOfKeys(request), std::move(rest));
}

void RequestView::showComments(const Sentence &comments, Tone tone)
{
    if (comments.text.isEmpty())
        m_comment->hide();
    else
        m_comment->showMessage(tone, comments);
}

void RequestView::showBatch(const RequestBatch &batch)
{
    m_warnings->hide();
    m_comment->hide();
    std::vector<CardLine> secrets;
    secrets.reserve(batch.requests.size());
    for (const AccessRequest &request : batch.requests)
        secrets.push_back({.name = tr("Secret"),
                           .lead = oneLine(summaryOf(request).place),
                           .text = oneLine(keysText(request)),
                           .aside = relativeText(request.createdAt)});
    showReasons(batch.requests, secrets);
}

void RequestView::showSet(const SetMembers &members,
                          const std::vector<api::DecisionConcern> &comments)
{
    m_warnings->setWarnings(warningsOf(members), std::ssize(members));
    const bool isSerious =
        std::ranges::contains(comments, u"danger"_s, &api::DecisionConcern::level);
    showComments(commentsOnMembers(members, comments), isSerious ? Tone::Bad : Tone::Warning);
    showReasons(members, {});
}

void RequestView::showReasons(const std::vector<AccessRequest> &requests,
                              const std::vector<CardLine> &items)
{
    QStringList reasons = reasonsOf(requests);
    for (QString &reason : reasons)
        reason = oneLine(reason);
    const QString allReasons = reasons.join(u'\n');
    // An excerpt has no line breaks, so its reasons need another separator.
    const QString shown = isLongQuote(allReasons) ? reasons.join(u" · "_s) : allReasons;
    m_reason->setLines({}, {lineOfReason(requests.front(), shown)});
    m_card->setLines(items, {lineOfFullText(tr("Full reason"), allReasons)});
}

} // namespace sb::console

#include "moc_request_view.cpp"
