#include "server/notifications/message_content.h"

#include "server/platform/common/sentence_text.h"
#include "server/requests/decide/similar_requests.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/query/request_sentences.h"
#include "server/requests/query/summary_rules.h"
#include "server/requests/sets/set_sentences.h"
#include "server/requests/values/database_user_rules.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/request_text.h"
#include "shared/api/store_rules.h"
#include "shared/core/person_text.h"
#include "shared/core/wording.h"
#include "shared/model/request_warning.h"

#include <algorithm>

#include <QSet>

namespace sb::notify {

using namespace Qt::StringLiterals;
using domain::Notification;
using domain::NotificationEvent;
using domain::NotifiedRequest;

namespace {

/// Returns the words between `wants to` and the secret.
QString verbOf(const NotifiedRequest &request)
{
    if (request.deletesOrRestores())
        return domain::nounOfPatch(request);
    if (api::createsDatabaseUser(request))
        return domain::actionText(request) + u" with the role"_s;
    const bool isPlain = !request.targetKeys.isEmpty() && request.removedKeys.isEmpty() &&
                         !request.undoesId && !api::isWholeValue(request.targetProviderConfig);
    if (!isPlain)
        return domain::actionBeforeName(request);
    return request.isPatch() ? u"change"_s : u"read"_s;
}

QString durationOf(const NotifiedRequest &request)
{
    return request.accessSeconds ? u" for "_s + api::accessLengthText(*request.accessSeconds)
                                 : QString();
}

QString environmentOf(const NotifiedRequest &request)
{
    return domain::environmentText(request, request.projectName);
}

QString outcomeOfWrite(const NotifiedRequest &request)
{
    if (request.status == api::RequestStatus::Executed)
        return u"Written"_s;
    return request.outcome == domain::unknownOutcome ? u"Outcome unknown"_s : u"Failed"_s;
}

/// Joins the key names, truncating the list because a request can have a hundred keys.
QString keysText(const QStringList &keys)
{
    constexpr qsizetype most = 20;
    if (keys.size() <= most)
        return keys.join(u", "_s);
    return keys.first(most).join(u", "_s) + u" and %1 more"_s.arg(keys.size() - most);
}

class MessageContentWriter
{
public:
    MessageContentWriter(const Notification &notification, Medium medium, Quoting quote)
        : m_notification(notification), m_first(notification.requests.at(0)),
          m_isMail(medium == Medium::Mail), m_quote(quote)
    {}

    [[nodiscard]] MessageContent write() const
    {
        const bool isAboutUndo = m_notification.event == NotificationEvent::UndoRequested;
        MessageContent content = isForSupplier(m_notification) ? forSupplier()
                                 : isAboutUndo                 ? forOriginalRequester()
                                 : domain::asksForDecision(m_notification.event) ? question()
                                                                                 : report();
        content.isProduction =
            std::ranges::any_of(m_notification.requests, &NotifiedRequest::isProduction);
        if (content.isProduction)
            content.headline.prepend(u"[Production] "_s);
        if (isAboutUndo)
            return content;
        content.facts = isOne() ? factsOfOne() : factsOfMany();
        content.facts.insert(content.facts.begin(), {u"Set"_s, stateOfSet()});
        content.facts = withValues(std::move(content.facts));
        if (hasWarningsOnTop() && !isForSupplier(m_notification))
            content.warnings = warningsOf(m_first);
        return content;
    }

private:
    [[nodiscard]] qsizetype count() const
    {
        return std::ssize(m_notification.requests) + m_notification.moreCount;
    }

    [[nodiscard]] bool isOne() const { return count() == 1; }

    [[nodiscard]] bool hasWarningsOnTop() const { return m_isMail && isOne(); }

    [[nodiscard]] bool isForRequester() const
    {
        return m_notification.goesTo(m_first.requesterEmail);
    }

    [[nodiscard]] bool allAre(const auto &test) const
    {
        return std::ranges::all_of(m_notification.requests, test);
    }

    [[nodiscard]] QString requester() const
    {
        return m_quote(domain::shortName(m_first.requesterName, m_first.requesterEmail));
    }

    [[nodiscard]] QString owner() const
    {
        return isForRequester() ? u"Your"_s : requester() + u"’s"_s;
    }

    [[nodiscard]] QString actor() const
    {
        return m_quote(domain::shortName(m_notification.actorName, m_notification.actorEmail));
    }

    /// Returns the secret's name, or for several secrets a summary such as `10 secrets in
    /// shop/staging`.
    [[nodiscard]] QString secrets() const
    {
        QSet<QString> places;
        for (const NotifiedRequest &request : m_notification.requests)
            places.insert(request.targetProviderType + u' ' + request.shownName());
        if (places.size() == 1)
            return m_quote(m_first.shownName());
        const QString environment = environmentOf(m_first);
        const bool isShared = !environment.isEmpty() && allAre([&](const NotifiedRequest &request) {
            return environmentOf(request) == environment;
        });
        return domain::countText(places.size(), u"secret"_s) +
               (isShared ? u" in "_s + m_quote(environment) : QString());
    }

    /// Returns the text that follows `wants to`.
    [[nodiscard]] QString requestedAction() const
    {
        if (isOne())
            return verbOf(m_first) + u' ' + secrets() + durationOf(m_first);
        QStringList verbs;
        for (const NotifiedRequest &request : m_notification.requests) {
            if (!api::createsDatabaseUser(request))
                verbs.append(request.isPatch() ? domain::nounOfPatch(request) : u"read"_s);
        }
        verbs.sort();
        verbs.removeDuplicates();
        if (std::ranges::any_of(m_notification.requests, api::createsDatabaseUser))
            verbs.append(u"get database users for"_s);
        return core::alternatives(verbs) + u' ' + secrets();
    }

    /// Returns e.g. `10 requests to change …`.
    [[nodiscard]] QString requestsText() const
    {
        return (isOne() ? u"request to "_s : u"%1 requests to "_s.arg(count())) + requestedAction();
    }

    [[nodiscard]] MessageContent forSupplier() const
    {
        if (m_notification.event == NotificationEvent::ValueAsked)
            return {.headline = u"%1 needs a value from you for %2"_s.arg(requester(), secrets()),
                    .next = u"Enter it in Secret Broker, or decline. Don't send it by email."_s};
        if (m_notification.event == NotificationEvent::Answered)
            return {.headline = u"%1 replied to you about %2"_s.arg(requester(), secrets())};
        return {.headline =
                    u"%1 no longer needs a value from you for %2"_s.arg(requester(), secrets()),
                .next = u"No action is needed."_s};
    }

    /// The reader may not be allowed to see the undo, so this says nothing about its state.
    [[nodiscard]] MessageContent forOriginalRequester() const
    {
        const QString what = !isOne()                 ? u"changes to"_s
                             : m_first.restoresSecret ? u"deletion of"_s
                                                      : u"change to"_s;
        return {.headline = u"%1 asked to undo your %2 %3"_s.arg(requester(), what, secrets()),
                .next = u"If you disagree, contact %1 or an approver."_s.arg(requester()),
                .facts = withValues(
                    {{u"Requested by"_s, person(m_first.requesterName, m_first.requesterEmail)},
                     {u"Keys"_s, isOne() ? keysText(m_first.targetKeys) : QString()},
                     {u"Environment"_s, isOne() ? m_quote(environmentOf(m_first)) : QString()}})};
    }

    [[nodiscard]] MessageContent question() const
    {
        if (m_notification.event == NotificationEvent::EmergencyCalled)
            return {.headline = u"Urgent: %1 needs to %2"_s.arg(requester(), requestedAction()),
                    .next = u"You can give emergency approval without waiting for votes."_s};
        if (m_notification.event == NotificationEvent::Waiting && !isOne())
            return {.headline = u"%1 requests are waiting for your decision"_s.arg(count())};
        // If the workflow lists the address explicitly, it belongs to a team. Otherwise, the server
        // resolved it for an individual approver.
        const bool isPersonal =
            m_isMail && !m_first.snapshot.notificationChannels.contains(m_notification.channel);
        const QString approval = isPersonal ? u"your approval"_s : u"approval"_s;
        const QString total =
            domain::countKinds({m_notification.requests.begin(), m_notification.requests.end()})
                .join(u", "_s);
        return {
            .headline = u"%1%2 wants to %3"_s.arg(
                m_notification.event == NotificationEvent::Submitted ? QString() : u"Reminder: "_s,
                requester(), requestedAction()),
            .next = isOne() ? u"The request is waiting for %1."_s.arg(approval)
                            : u"%1 requests are waiting for %2. Total: %3."_s.arg(
                                  QString::number(count()), approval, total)};
    }

    [[nodiscard]] MessageContent emergency() const
    {
        const bool isOpen =
            std::ranges::any_of(m_notification.requests, &NotifiedRequest::isToReview);
        const QString review =
            isOne() ? u"The request did not have all required approvals, so an approver must "
                      u"review it."_s
                    : u"The requests did not have all required approvals, so an approver must "
                      u"review each of them."_s;
        const QString whose = m_notification.actorId == m_first.requesterId
                                  ? u"their own"_s
                                  : QString(requester() + u"’s"_s);
        return {.headline = u"%1%2 used emergency approval for %3 %4"_s.arg(
                    isOpen ? u"Review needed: "_s : QString(), actor(), whose, requestsText()),
                .next = isOpen ? review
                               : u"An approver has already reviewed %1."_s.arg(
                                     isOne() ? u"it"_s : u"them"_s)};
    }

    /// Returns what the reader should know about the set of changes that the message is about.
    [[nodiscard]] QString stateOfSet() const
    {
        if (!m_first.set || !m_first.isPatch() ||
            domain::reportsWritesOfSet(m_notification.event, m_first) ||
            !allAre([&](const NotifiedRequest &request) { return request.setId == m_first.setId; }))
            return {};
        const api::RequestSet &set = *m_first.set;
        if (set.counts.pending > 0)
            return domain::holdText(set);
        // For a fully approved set, the progress text may contain a time that the message already
        // lists among its facts, so leave it out.
        return set.counts.approved == set.size ? QString() : set.progressText;
    }

    [[nodiscard]] MessageContent writesOfSet() const
    {
        const api::RequestSet &set = *m_first.set;
        const QString environment = environmentOf(m_first);
        QStringList next{domain::unsuccessfulText(set.counts)};
        if (set.counts.open() > 0)
            next.append(u"The other writes continue."_s);
        if (!set.hasSucceeded())
            next.append(u"Nothing was rolled back. See Secret Broker for details."_s);
        return {.headline = u"%1 changes%2: %3"_s.arg(
                    owner(), environment.isEmpty() ? QString() : u" in "_s + m_quote(environment),
                    domain::writtenText(set)),
                .next = next.join(u' ').trimmed()};
    }

    [[nodiscard]] MessageContent report() const
    {
        using enum NotificationEvent;
        if (domain::reportsWritesOfSet(m_notification.event, m_first))
            return writesOfSet();
        const auto ended = [&](const QString &one, const QString &many, const QString &next) {
            return MessageContent{
                .headline = u"%1 %2 %3"_s.arg(owner(), requestsText(), isOne() ? one : many),
                .next = next};
        };
        const auto values = [&](const QString &state, const QString &stateOfUser,
                                const QString &stateOfUsers) {
            if (isOne() && api::createsDatabaseUser(m_first))
                return MessageContent{.headline = u"%1 temporary database user %2: %3"_s.arg(
                                          owner(), stateOfUser, secrets()),
                                      .next = u"%1 can reveal its name and password once."_s.arg(
                                          isForRequester() ? u"You"_s : requester())};
            if (std::ranges::all_of(m_notification.requests, api::createsDatabaseUser))
                return MessageContent{.headline = u"%1 temporary database users %2: %3"_s.arg(
                                          owner(), stateOfUsers, secrets()),
                                      .next = u"%1 can reveal each name and password once."_s.arg(
                                          isForRequester() ? u"You"_s : requester())};
            const bool isTimed = std::ranges::any_of(m_notification.requests, [](const auto &read) {
                return read.accessSeconds || read.accessRequestId;
            });
            return MessageContent{.headline = u"%1 values %2: %3"_s.arg(owner(), state, secrets()),
                                  .next = (isTimed ? u"%1 can reveal the values now."_s
                                                   : u"%1 can reveal each value once."_s)
                                              .arg(isForRequester() ? u"You"_s : requester())};
        };
        switch (m_notification.event) {
        case Approved:
            return ended(u"was approved"_s, u"were approved"_s,
                         u"An agent will take it from here."_s);
        case Rejected:
            return ended(u"was rejected"_s, u"were rejected"_s,
                         u"See the reason in Secret Broker."_s);
        case Executed:
            return allAre(&NotifiedRequest::isReadyToReveal)
                       ? values(u"are ready"_s, u"is ready"_s, u"are ready"_s)
                       : ended(u"is complete"_s, u"are complete"_s, {});
        case Failed:
            return ended(u"failed"_s, u"failed"_s, u"See Secret Broker for details."_s);
        case Cancelled:
            return ended(u"was withdrawn"_s, u"were withdrawn"_s,
                         u"A decision is no longer needed."_s);
        case Expiring:
            return values(u"will be deleted soon"_s, u"will be removed soon"_s,
                          u"will be removed soon"_s);
        case Commented:
            return {.headline = u"%1 commented on %2 %3"_s.arg(
                        actor(), isForRequester() ? u"your"_s : u"the"_s, requestsText()),
                    .next = u"Read the comment in Secret Broker."_s};
        case Emergency:
            return emergency();
        default:
            return ended(u"expired"_s, u"expired"_s,
                         u"Approvals do not carry over to a new request."_s);
        }
    }

    [[nodiscard]] QString person(const QString &name, const QString &email) const
    {
        return m_quote(core::personText(name, email));
    }

    [[nodiscard]] std::vector<MessageWarning> warningsOf(const NotifiedRequest &request) const
    {
        const QString shortage = m_isMail && request.quorum ? request.quorum->warning : QString();
        std::vector<MessageWarning> warnings;
        QStringList codes = request.warnings;
        if (m_notification.event == NotificationEvent::Executed &&
            domain::hasDeletedOtherVersion(request))
            codes.append(u"other_version_deleted"_s);
        for (const QString &code : std::as_const(codes))
            warnings.push_back({domain::warningTextFor(request, code, shortage),
                                model::warningLevel(code) == "danger"_L1});
        const bool hasEnded = domain::reportsWritesOfSet(m_notification.event, request) ||
                              m_notification.event == NotificationEvent::Failed ||
                              m_notification.event == NotificationEvent::Expired;
        if (hasEnded && request.outcome == domain::unknownOutcome)
            warnings.push_back({domain::unknownOutcomeText(request), true});
        return warnings;
    }

    /// Adds the facts that are important enough to show even when the request is only one entry in
    /// a list.
    void addUnusual(const NotifiedRequest &request, std::vector<Line> &lines) const
    {
        if (!hasWarningsOnTop()) {
            for (const MessageWarning &warning : warningsOf(request))
                lines.push_back({u"Warning"_s, warning.text});
        }
        for (const api::Approval &vote : request.approvals.value_or(std::vector<api::Approval>())) {
            if (m_isMail && vote.decision == api::Decision::Reject)
                lines.push_back({u"Rejected by"_s, person(vote.approverName, vote.approverEmail)});
        }
        if (request.emergency)
            lines.push_back({u"Emergency approval by"_s,
                             person(request.emergency->userName, request.emergency->userEmail)});
        if (request.isPending() || request.status == api::RequestStatus::Approved)
            lines.push_back({u"Not before"_s, utcText(request.notBefore)});
        lines.push_back({u"Available until"_s, utcText(request.valuesExpireAt)});
        // The note can contain key names, so only emails include it.
        if (m_isMail && m_notification.event == NotificationEvent::Executed && request.isPatch())
            lines.push_back({u"Note"_s, request.note});
    }

    void addKeys(std::vector<Line> &lines) const
    {
        if (isForSupplier(m_notification)) {
            lines.push_back({u"Keys"_s, keysText(domain::keysAskedOf(m_notification, m_first))});
            return;
        }
        lines.push_back({u"Keys"_s, keysText(api::markedKeys(m_first))});
        if (domain::asksForDecision(m_notification.event) ||
            m_notification.event == NotificationEvent::Emergency ||
            m_notification.event == NotificationEvent::Expired) {
            for (const QString &line : api::askedValueLines(m_first.askedValues, false))
                lines.push_back({u"Value"_s, line});
        }
    }

    [[nodiscard]] std::vector<Line> factsOfOne() const
    {
        std::vector<Line> lines;
        if (domain::reportsWritesOfSet(m_notification.event, m_first))
            lines.push_back({outcomeOfWrite(m_first), m_quote(m_first.shownName())});
        if (!isForSupplier(m_notification))
            addUnusual(m_first, lines);
        if (m_notification.event == NotificationEvent::Commented)
            lines.push_back(
                {u"Comment by"_s, person(m_notification.actorName, m_notification.actorEmail)});
        if (!isForRequester())
            lines.push_back(
                {u"Requested by"_s, person(m_first.requesterName, m_first.requesterEmail)});
        if (m_isMail && !api::createsDatabaseUser(m_first))
            addKeys(lines);
        lines.push_back({u"Environment"_s, m_quote(environmentOf(m_first))});
        if (!domain::asksForDecision(m_notification.event))
            return lines;
        if (api::createsDatabaseUser(m_first))
            lines.push_back(
                {u"Access"_s, api::withLocalTimes(domain::databaseAccessText(m_first))});
        else if (m_first.accessSeconds)
            lines.push_back({u"Access"_s, u"unlimited reveals"_s + durationOf(m_first)});
        if (m_first.correctsId)
            lines.push_back({u"Corrects"_s, u"an earlier request"_s});
        if (m_first.quorum && m_isMail) {
            for (const QString &line : api::groupLines(*m_first.quorum, true))
                lines.push_back({u"Approvals"_s, line});
        } else if (m_first.quorum) {
            lines.push_back(
                {u"Approvals"_s, m_quote(api::groupsText(api::groupsOf(m_first.snapshot)))});
        }
        return lines;
    }

    [[nodiscard]] Line entryOf(const NotifiedRequest &request) const
    {
        QString verb = verbOf(request);
        if (domain::reportsWritesOfSet(m_notification.event, request))
            verb = outcomeOfWrite(request);
        verb[0] = verb[0].toUpper();
        QStringList parts{m_quote(request.shownName()) + durationOf(request),
                          m_quote(environmentOf(request))};
        if (request.isProduction())
            parts.append(u"production"_s);
        if (m_notification.event == NotificationEvent::Waiting)
            parts.append(u"for "_s + person(request.requesterName, request.requesterEmail));
        parts.removeAll(QString());
        return {verb, parts.join(u", "_s)};
    }

    [[nodiscard]] std::vector<Line> factsOfMany() const
    {
        std::vector<Line> lines;
        if (m_notification.event != NotificationEvent::Waiting && !isForRequester())
            lines.push_back(
                {u"Requested by"_s, person(m_first.requesterName, m_first.requesterEmail)});
        // The list may be truncated, so put the requests that need closer attention first.
        std::vector<NotifiedRequest> listed = m_notification.requests;
        std::ranges::stable_partition(listed, [&](const NotifiedRequest &request) {
            return !domain::summaryOf(request, m_notification.at).isRoutine ||
                   request.isProduction();
        });
        std::ranges::stable_partition(listed, [](const NotifiedRequest &request) {
            return request.status == api::RequestStatus::Failed;
        });
        listed.resize(std::min<std::size_t>(listed.size(), m_isMail ? 20 : 10));
        for (const NotifiedRequest &request : listed) {
            lines.push_back(entryOf(request));
            addUnusual(request, lines);
        }
        if (const qsizetype more = count() - std::ssize(listed); more > 0)
            lines.push_back({u"Not listed here"_s, u"%1 more"_s.arg(more)});
        return lines;
    }

    const Notification &m_notification;
    const NotifiedRequest &m_first;
    bool m_isMail;
    Quoting m_quote;
};

} // namespace

MessageContent messageContentOf(const Notification &notification, Medium medium, Quoting quote)
{
    return MessageContentWriter(notification, medium, quote).write();
}

bool isForSupplier(const Notification &notification)
{
    using enum NotificationEvent;
    return notification.event == ValueAsked || notification.event == ValueUnneeded ||
           notification.event == Answered;
}

} // namespace sb::notify
