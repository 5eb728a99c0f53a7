#include "console/app/notifier.h"

#include "console/locks/known_locks.h"
#include "console/requests/text/request_words.h"
#include "console/requests/text/set_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::RequestStatus;

namespace {

/// The maximum size of the backlog. Further events are dropped.
constexpr std::size_t maxDue = 50;
constexpr qsizetype maxAnnounced = 10'000;
constexpr qsizetype maxNameLength = 120;

/// Returns `text` as a single line, without characters that a desktop could interpret as markup.
QString plain(const QString &text)
{
    QString made = oneLine(text.left(maxNameLength));
    made.replace(u'<', u'‹').replace(u'>', u'›').replace(u'&', u'+');
    return text.size() > maxNameLength ? made + u'…' : made;
}

QString placeOf(const api::AccessRequest &request)
{
    const QString place = plain(request.shownName());
    return request.environment ? tr("%1, environment %2").arg(place, plain(*request.environment))
                               : place;
}

/// Returns false if the event alone shows that `user` won't be notified, which saves fetching the
/// request.
bool mayLeadToNotice(const client::ChangeNotice &notice, const QString &user)
{
    if (notice.content.value("actor"_L1).toString() == u"user:"_s + user || isStep(notice) ||
        notice.type.startsWith("wrap."_L1))
        return false;
    const bool isApproved = notice.content.value("data"_L1)["became_approved"_L1].toBool();
    // A vote that leaves the request pending never causes a notice.
    if (notice.type == "request.approve"_L1 && !isApproved)
        return false;
    // If the event doesn't name the requester, it could be this user.
    if (notice.content.value("requester_id"_L1).toString(user) == user)
        return true;
    // Only the requester is notified of a request's outcome.
    static const QSet<QString> ends{u"request.transition"_s, u"request.reject"_s,
                                    u"request.cancel"_s, u"request.expire"_s};
    return !ends.contains(notice.type) && !isApproved;
}

/// Returns the single notice that is shown for all members of a set. In a set of reads, this only
/// applies to pending members.
std::optional<DesktopNotice> noticeOfSet(const api::AccessRequest &member,
                                         const api::RequestSet &set, const QUuid &user)
{
    DesktopNotice notice{.text = tr("%1, and %2 more").arg(placeOf(member)).arg(set.size - 1),
                         .requestId = member.id};
    if (member.isPending() && member.mayDecide) {
        notice.title = tr("%1 wants to %2").arg(plain(requesterText(member)), plain(set.action));
        return notice;
    }
    const bool isWithdrawn = set.counts.cancelled == set.counts.total();
    if (member.requesterId != user || set.counts.pending > 0 || isWithdrawn)
        return {};
    if (set.counts.open() > 0)
        notice.title = tr("Your set was approved");
    else if (set.hasSucceeded())
        notice.title = tr("Your set was written");
    else
        notice.title = set.counts.executed + set.counts.unknown > 0
                           ? tr("Your set was not fully written")
                           : tr("Your set was not written");
    notice.text += u'\n' + plain(progressOfSet(set));
    return notice;
}

bool sharesNotice(const api::AccessRequest &request)
{
    return isInSet(request) && (request.isPatch() || request.isPending()) &&
           !request.mayReview.value_or(false) && request.rolloutFailure.isEmpty();
}

} // namespace

QString pauseLabelOf(Session::State state)
{
    if (state == Session::State::SignedIn)
        return {};
    return state == Session::State::Locked ? tr("Locked") : tr("Signed out");
}

std::optional<DesktopNotice> noticeOf(const api::AccessRequest &request, const QUuid &user)
{
    if (request.set && sharesNotice(request))
        return noticeOfSet(request, *request.set, user);
    DesktopNotice notice{.requestId = request.id};
    if (request.isPending() && request.mayDecide) {
        notice.title = request.isPatch()
                           ? tr("%1 requested a change").arg(plain(requesterText(request)))
                           : tr("%1 requested a read").arg(plain(requesterText(request)));
        notice.text =
            placeOf(request) + u'\n' + tr("Expires %1").arg(relativeText(request.expiresAt));
        return notice;
    }
    if (request.mayReview.value_or(false) && request.emergency) {
        notice.title = tr("%1 gave an emergency approval").arg(plain(request.emergency->userName));
        notice.text = placeOf(request) + u'\n' + tr("Review required");
        return notice;
    }
    if (request.requesterId != user)
        return {};
    static const QHash<RequestStatus, QString> titles{
        {RequestStatus::Approved, tr("Your request was approved")},
        {RequestStatus::Rejected, tr("Your request was rejected")},
        {RequestStatus::Executed, tr("Your request was executed")},
        {RequestStatus::Failed, tr("Your request failed")},
        {RequestStatus::Expired, tr("Your request expired")},
    };
    const auto title =
        request.status.isKnown() ? titles.constFind(request.status) : titles.constEnd();
    if (title == titles.constEnd())
        return {};
    notice.title = lacksReceipt(request) ? tr("The agent has not confirmed your request") : *title;
    if (!request.rolloutFailure.isEmpty())
        notice.title = tr("The rollout of your change failed");
    notice.text = placeOf(request);
    if (const auto checked = checkExecution(request))
        notice.text += u'\n' + checked->text;
    return notice;
}

Notifier::Notifier(Session &session, QObject *parent) : QObject(parent), m_session(session)
{
    connect(&m_session, &Session::happened, this, &Notifier::consider);
    connect(&m_session, &Session::userChanged, this, &Notifier::forget);
    connect(&m_session, &Session::stateChanged, this, [this] {
        // No notifications while the window is locked.
        if (!m_session.isSignedIn()) {
            m_due.clear();
            delete std::exchange(m_call, nullptr);
        }
    });
}

Notifier::~Notifier() = default;

void Notifier::setWaiting(int count)
{
    const int before = std::exchange(m_waiting, count);
    if (before < 0 || count <= before || !m_session.isSignedIn() || m_session.isLive())
        return;
    Q_EMIT noticeRaised({.title = tr("Secret Broker"),
                         .text = counted(count, tr("request needs your decision"),
                                         tr("requests need your decision"))});
}

void Notifier::consider(const client::ChangeNotice &notice)
{
    const auto id = core::uuidFromText(notice.requestId());
    if (!id || !mayLeadToNotice(notice, core::toText(m_session.user().id)) ||
        m_due.size() >= maxDue)
        return;
    if (notice.type == "request.comment"_L1)
        m_commenters.insert(*id, notice.content);
    else
        m_changed.insert(*id);
    if (std::ranges::contains(m_due, *id))
        return;
    m_due.push_back(*id);
    fetchNext();
}

void Notifier::fetchNext()
{
    if (m_call || m_due.empty() || !m_session.isSignedIn())
        return;
    m_call = new QObject(this);
    const QUuid id = m_due.front();
    m_due.pop_front();
    const bool hasChanged = m_changed.remove(id);
    m_session.requests().get(id, m_call,
                             [this, hasChanged](client::ApiResult<api::AccessRequest> response) {
                                 std::exchange(m_call, nullptr)->deleteLater();
                                 // Errors are ignored: the user may no longer see the request, and
                                 // pages report other errors.
                                 if (response)
                                     judge(*response, hasChanged);
                                 fetchNext();
                             });
}

void Notifier::judge(const api::AccessRequest &request, bool hasChanged)
{
    // A comment by the requester is announced to those who may reply, and anyone else's comment to
    // the requester.
    const QJsonObject comment = m_commenters.take(request.id);
    const bool isOfRequester =
        comment.value("actor"_L1).toString() == u"user:"_s + core::toText(request.requesterId);
    if (!comment.isEmpty()) {
        if (request.requesterId == m_session.user().id ||
            (isOfRequester && request.mayComment.value_or(false)))
            Q_EMIT noticeRaised(
                {.title = tr("%1 commented on a request")
                              .arg(plain(comment.value("actor_display"_L1).toString())),
                 .text = placeOf(request),
                 .requestId = request.id});
    }
    if (!hasChanged)
        return;
    const auto notice = noticeOf(request, m_session.user().id);
    // An emergency approval is announced only once, however the request's status changes.
    QString state = request.mayReview.value_or(false)  ? u"review"_s
                    : request.rolloutFailure.isEmpty() ? request.status.text()
                                                       : u"rollout_failed"_s;
    QString subject = core::toText(request.id);
    if (notice && request.set && sharesNotice(request)) {
        subject = u"set "_s + core::toText(request.set->id);
        // A correction needs a new vote, so it's announced again.
        state = notice->title +
                core::toText(request.isPending() && request.correctsId ? request.id : QUuid());
    }
    if (!notice || m_announced.value(subject) == state)
        return;
    if (m_announced.size() >= maxAnnounced)
        m_announced.clear();
    m_announced.insert(subject, state);
    Q_EMIT noticeRaised(*notice);
}

void Notifier::forget()
{
    m_due.clear();
    m_announced.clear();
    m_commenters.clear();
    m_changed.clear();
    delete std::exchange(m_call, nullptr);
    m_waiting = -1;
}

} // namespace sb::console

#include "moc_notifier.cpp"
