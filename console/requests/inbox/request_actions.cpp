#include "console/requests/inbox/request_actions.h"

#include "console/forms/confirm_dialog.h"
#include "console/locks/known_locks.h"
#include "console/requests/decide/comment_dialog.h"
#include "console/requests/decide/confirm_removal_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/vote_rights.h"
#include "console/requests/reveal/reveal_dialog.h"
#include "console/requests/submit/set_again.h"
#include "console/requests/submit/undo_set_dialog.h"
#include "console/requests/text/request_words.h"
#include "console/session/error_text.h"
#include "console/session/session.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/secret_text.h"
#include "console/widgets/button_key.h"
#include "shared/api/access_text.h"
#include "shared/api/request_warnings.h"
#include "shared/core/uuid_text.h"
#include "shared/lock/order_request.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QApplication>
#include <QClipboard>
#include <QMenu>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::DecisionAction;

namespace {

const QString subjectOfSeveral = u"several"_s;

} // namespace

RequestActions::RequestActions(const PageContext &context, Page &page, RequestDetail &detail,
                               NameOf projectName)
    : m_session(context.session), m_store(context.store), m_page(page), m_detail(detail),
      m_projectName(std::move(projectName)), m_watch(context.session)
{
    for (const Offer &offer : offers()) {
        if (offer.placement <= Placement::Menu)
            continue;
        QPushButton *button = detail.addToFooter(offer.name, offer.placement == Placement::Link);
        if (offer.placement == Placement::Main)
            setTone(*button, u"primary"_s);
        connect(button, &QPushButton::clicked, this, [this, name = offer.name] { trigger(name); });
        m_buttons.insert(offer.name, button);
    }
    for (QTimer *timer : {&m_settling, &m_copied}) {
        timer->setSingleShot(true);
        timer->callOnTimeout(this, &RequestActions::showFooter);
    }
    connect(&detail, &RequestDetail::rendered, this, &RequestActions::showFooter);
    connect(&detail, &RequestDetail::secretWanted, this, [this] { trigger(u"showSecret"_s); });
    connect(&detail, &RequestDetail::outcomeShown, this, [this](const QUuid &id) {
        if (isInDetail(id))
            m_page.notices().remove(core::toText(id));
    });
    connect(&m_watch, &RequestWatch::changed, this, &RequestActions::showProgress);
    showFooter();
}

std::vector<RequestActions::Offer> RequestActions::links(const api::AccessRequest &request)
{
    const bool isSingle = !m_detail.isBatch();
    // Lists don't say whether the user may see this particular secret, so we guess from their
    // permissions. The secret's page does the real check.
    const bool seesSecret = request.maySeeSecret.value_or(
        request.secretId && m_session.may(model::permissions::secretList));
    return {{.name = u"showEach"_s,
             .text = m_detail.isSet() ? tr("List separately") : tr("Ungroup"),
             .what = tr("Show each request in its own row (Right arrow in the list)"),
             .run = [this](const auto &) { Q_EMIT eachWanted(); },
             .isShown = !isSingle,
             .needs = Needs::Nothing,
             .placement = Placement::Link},
            {.name = u"comment"_s,
             .text = tr("Co&mment…"),
             .what = tr("Ask a question or reply without voting"),
             .key = Qt::Key_C,
             .run = std::bind_front(&RequestActions::comment, this),
             .isShown = isSingle && request.mayComment.value_or(false),
             .placement = Placement::Link},
            {.name = u"copyLink"_s,
             .text = m_copied.isActive() ? tr("Copied") : tr("Copy link"),
             .what = tr("Copy a link to this request"),
             .run = std::bind_front(&RequestActions::copyLink, this),
             .isShown = isSingle || m_detail.isSet(),
             .needs = Needs::Nothing,
             .placement = Placement::Link},
            {.name = u"undoOnly"_s,
             .text = tr("Undo only this secret…"),
             .what = tr("Request to revert this secret, but not the others in its set"),
             .run = std::bind_front(&RequestActions::undoOnly, this),
             .isShown = isSingle && isInSetOfChanges(request) && request.mayUndo.value_or(false),
             .placement = Placement::Link},
            {.name = u"showSecret"_s,
             .text = tr("Show secret"),
             .key = Qt::Key_S,
             .run = std::bind_front(&RequestActions::showSecretOf, this),
             .isShown = isSingle && seesSecret,
             .needs = Needs::Nothing,
             .placement = Placement::Menu}};
}

std::vector<RequestActions::Offer> RequestActions::ownSteps(const api::AccessRequest &request)
{
    const bool isSingle = m_detail.hasArrived() && !m_detail.isBatch();
    const bool corrects = isSingle && request.mayCorrect.value_or(false);
    const QString correction =
        request.isSigned() ? tr("Replace your request with a new one")
                           : tr("Replace your request with a new one. You can reuse its values");
    const bool isMember = isInSetOfChanges(request);
    const bool repeatsSet = canRequestSetAgain(m_detail.members());
    // If a set was only partly written, don't offer to repeat a member that succeeded. Only the
    // other secrets need a new request.
    const bool repeatsOne =
        !m_detail.isBatch() &&
        !(isPartOfUnwrittenSet(request) && request.status == api::RequestStatus::Executed);
    const QString again = repeatsSet ? tr("Re&quest set again…")
                          : isMember ? tr("Re&quest only this secret…")
                                     : tr("Re&quest again…");
    const QString repetition = repeatsSet ? tr("Start a new set for the same secrets")
                                          : tr("Start a new request for the same secret");
    return {{.name = u"withdraw"_s,
             .text = tr("&Withdraw…"),
             .what = tr("Withdraw your request before it takes effect"),
             .run = deciding(DecisionAction::Withdraw),
             .isShown = rightsIn(m_detail, m_session.user().id).mayWithdraw},
            {.name = u"endAccess"_s,
             .text = tr("End access…"),
             .what = tr("End this timed access early"),
             .run = std::bind_front(&RequestActions::endAccess, this),
             .isShown = request.mayEndAccess.value_or(false) &&
                        api::hasRunningAccess(request, currentTime())},
            {.name = u"confirmRemoval"_s,
             .text = tr("Confirm removal…"),
             .what = tr("Record that you checked the database and the user is gone"),
             .run = std::bind_front(&RequestActions::confirmRemoval, this),
             .isShown = !api::usersToConfirm(request).isEmpty()},
            {.name = u"undo"_s,
             .text = tr("&Undo…"),
             .what = tr("Request to revert the keys to their state before this change"),
             .run = std::bind_front(&RequestActions::undoOnly, this),
             .isShown = !m_detail.isBatch() && !isMember && request.mayUndo.value_or(false)},
            {.name = u"undoSet"_s,
             .text = tr("&Undo set…"),
             .what = tr("Request to revert the secrets that this set changed"),
             .run = [this](const auto &) { undoSet(m_detail.members()); },
             .isShown = isMember && canUndoSet(m_detail.members())},
            {.name = u"again"_s,
             .text = corrects ? tr("Corr&ect…") : again,
             .what = corrects ? correction : repetition,
             .run = std::bind_front(&RequestActions::requestAgain, this),
             .isShown = (corrects || m_detail.sequel().requestsAgain) &&
                        (repeatsSet || repeatsOne) && !request.deletesOrRestores() &&
                        m_session.may(model::permissions::secretRequest),
             .needs = Needs::Nothing}};
}

std::vector<RequestActions::Offer> RequestActions::mainSteps(const api::AccessRequest &request)
{
    const VoteRights rights = rightsIn(m_detail, m_session.user().id);
    const bool isPending = request.isPending() || rights.votes > 0;
    const bool reviews = rights.mayReview && !rights.mayUseEmergency;
    const bool revealsAgain = m_detail.sequel().revealsAgain;
    const QString again =
        api::createsDatabaseUser(request) ? tr("Get anothe&r user") : tr("&Reveal again");
    const QString count = rights.votes > 1 ? u" %1"_s.arg(rights.votes) : QString();
    const QString rejected = isInSetOfChanges(request) ? u' ' + tr("set") : count;
    const bool mayHaveSimilar =
        !m_detail.isBatch() && !request.set && !summaryOf(request).similarityKey.isEmpty();
    const auto forSimilar = [&](DecisionAction action, const QString &text, Qt::Key key) {
        return Offer{.name = text,
                     .text = text,
                     .key = Qt::SHIFT | key,
                     .run = deciding(action, mayHaveSimilar),
                     .isShown = rights.votes > 0,
                     .needs = Needs::Vote,
                     .placement = mayHaveSimilar ? Placement::Menu : Placement::Key};
    };
    return {forSimilar(DecisionAction::Reject, tr("Reject similar requests…"), Qt::Key_R),
            forSimilar(DecisionAction::Approve, tr("Approve similar requests…"), Qt::Key_A),
            {.name = u"emergency"_s,
             .text = reviews ? tr("Revie&w…") : tr("Emerge&ncy…"),
             .what = reviews ? tr("Close this emergency review with a comment")
                             : tr("Approve the request without waiting for votes. A review is "
                                  "required afterwards"),
             .key = Qt::Key_E,
             .run = deciding(reviews ? DecisionAction::Review : DecisionAction::Emergency),
             .isShown = reviews || rights.mayUseEmergency,
             .needs = Needs::Vote},
            {.name = u"reject"_s,
             .text = isPending ? tr("&Reject%1…").arg(rejected) : tr("Sto&p…"),
             .what = isPending ? tr("Reject the request with a reason")
                               : tr("Stop the approved request before it takes effect"),
             .key = Qt::Key_R,
             .run = deciding(DecisionAction::Reject),
             .isShown = rights.mayReject,
             .needs = Needs::Vote},
            {.name = u"reveal"_s,
             .text = revealsAgain ? again : tr("&Reveal values…"),
             .what = m_detail.isSet() ? tr("Open the list of values to reveal for the whole set")
                                      : tr("Open the list of values to reveal (Enter in the list)"),
             .run = std::bind_front(
                 revealsAgain ? &RequestActions::revealAgain : &RequestActions::reveal, this),
             .isShown = m_detail.sequel().reveals,
             .placement = Placement::Main},
            {.name = u"approve"_s,
             .text = tr("&Approve%1…").arg(count),
             .what = tr("See what your approval will do, then confirm"),
             .key = Qt::Key_A,
             .run = deciding(DecisionAction::Approve),
             .isShown = rights.votes > 0,
             .needs = Needs::Vote,
             .placement = Placement::Main}};
}

std::vector<RequestActions::Offer> RequestActions::offers()
{
    std::vector<Offer> all = links(m_detail.request());
    std::ranges::move(ownSteps(m_detail.request()), std::back_inserter(all));
    std::ranges::move(mainSteps(m_detail.request()), std::back_inserter(all));
    return all;
}

bool RequestActions::isEnabled(const Offer &offer) const
{
    if (offer.needs == Needs::Nothing)
        return m_detail.hasArrived();
    return m_session.isSignedIn() && !m_session.offlineSince() &&
           (offer.needs != Needs::Vote || !m_settling.isActive());
}

void RequestActions::showFooter()
{
    for (const Offer &offer : offers()) {
        if (QPushButton *button = m_buttons.value(offer.name)) {
            button->setText(offer.text);
            button->setToolTip(
                offer.key.isEmpty()
                    ? offer.what
                    : tr("%1 (%2 in the list)").arg(offer.what, offer.key.toString()));
            button->setVisible(offer.isShown);
            button->setEnabled(isEnabled(offer));
        }
    }
}

void RequestActions::addKeysTo(QWidget &part)
{
    for (const Offer &offer : offers()) {
        if (!offer.key.isEmpty())
            addKeyTo(part, offer.key, [this, name = offer.name] { trigger(name); });
    }
}

void RequestActions::fillMenu(QMenu &menu)
{
    std::vector<Offer> all = offers();
    // Reverse the order: the footer ends with the main action, but a menu starts with it.
    std::ranges::reverse(all);
    for (const Offer &offer : all) {
        if (!offer.isShown || offer.placement == Placement::Key)
            continue;
        const QString text = u"%1\t%2"_s.arg(offer.text, offer.key.toString()).remove(u'&');
        const auto run = [this, name = offer.name, id = m_detail.shownId()] {
            if (m_detail.shownId() == id)
                trigger(name);
        };
        menu.addAction(text.trimmed(), this, run)->setEnabled(isEnabled(offer));
    }
}

void RequestActions::trigger(const QString &name)
{
    // Copy the request, because the action may show another one.
    const api::AccessRequest request = m_detail.request();
    for (const Offer &offer : offers()) {
        if (offer.name == name && offer.isShown && isEnabled(offer) && !m_detail.isHidden())
            offer.run(request);
    }
}

void RequestActions::settle()
{
    m_settling.start(std::chrono::seconds(1));
    showFooter();
}

void RequestActions::refresh()
{
    Q_EMIT changed();
    m_detail.refresh();
}

bool RequestActions::isInDetail(const QUuid &id)
{
    // A set doesn't count, because the page moves on from it once the list has reloaded.
    return m_detail.isVisibleTo(&m_page) && m_detail.shownId() == id && !m_detail.isSet();
}

void RequestActions::copyLink(const api::AccessRequest &request)
{
    QGuiApplication::clipboard()->setText(linkTo(request));
    m_copied.start(std::chrono::seconds(2));
    showFooter();
}

void RequestActions::undo(const api::AccessRequest &change, const SetMembers &members)
{
    if (!canUndoSet(members))
        return undoOnly(change);
    undoSet(members)->offerOnly(change.shownName(), [this, change] { undoOnly(change); });
}

void RequestActions::undoOnly(const api::AccessRequest &change)
{
    openUndo(new UndoDialog(m_session, change, UndoDialog::Start::FromChange, m_page.window()));
}

UndoSetDialog *RequestActions::undoSet(const SetMembers &members)
{
    auto *dialog = new UndoSetDialog(m_session, members, m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &UndoSetDialog::submitted, this, &RequestActions::showSentSeveral);
    dialog->open();
    return dialog;
}

void RequestActions::endAccess(const api::AccessRequest &request)
{
    const auto action = [this, id = request.id, key = client::makeIdempotencyKey()](
                            QObject *context, const client::ResponseCallback<void> &done) {
        m_session.requests().endAccess(
            id, key, context, [this, done](const client::ApiResult<api::AccessRequest> &response) {
                if (!response)
                    return done(client::apiFailure(response));
                if (const auto remains = api::findWarning(*response, u"access_remains"))
                    m_page.showNotice({.text = oneLine(*remains),
                                       .tone = Tone::Bad,
                                       .stay = Notice::Stay::UntilClosed});
                done({});
            });
    };
    const QString effect = api::createsDatabaseUser(request)
                               ? tr("All database users from this access will be removed. %1 will "
                                    "need a new request to use %2 again.")
                               : tr("%1 will no longer be able to reveal %2 without a new request. "
                                    "Any values not yet revealed will be deleted.");
    const QString ofSet = request.set ? tr("This ends access to all %1 secrets in the set, except "
                                           "any that you lack permission for. ")
                                            .arg(request.set->size)
                                      : QString();
    auto *dialog =
        new ConfirmDialog({.title = tr("End this access?"),
                           .what = ofSet + effect.arg(request.requesterId == m_session.user().id
                                                          ? tr("You")
                                                          : oneLine(requesterText(request)),
                                                      oneLine(request.shownName().left(400))),
                           .action = tr("&End access")},
                          action, m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    // Refresh even after Cancel, because the call may have succeeded although its response was
    // lost.
    connect(dialog, &QDialog::finished, &m_detail, &RequestDetail::refresh);
    dialog->open();
}

void RequestActions::confirmRemoval(const api::AccessRequest &request)
{
    auto *dialog = new ConfirmRemovalDialog(m_session, request, m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    // Refresh even after Cancel, because the call may have succeeded although its response was
    // lost.
    connect(dialog, &QDialog::finished, &m_detail, &RequestDetail::refresh);
    dialog->open();
}

RequestActions::Run RequestActions::deciding(DecisionAction action, bool addsSimilar)
{
    return [=, this](const api::AccessRequest &request) {
        const bool isVote =
            action == DecisionAction::Approve ||
            (action == DecisionAction::Reject && rightsIn(m_detail, m_session.user().id).votes > 0);
        const bool isOneRead = isInSet(request) && !request.isPatch() && !m_detail.isSet();
        api::Inclusion include = addsSimilar ? api::Inclusion::Similar : api::Inclusion::Set;
        if (isOneRead && !isVote && action != DecisionAction::Review)
            include = api::Inclusion::None;
        auto *dialog = new DecisionDialog(m_session, action,
                                          m_detail.isBatch() ? m_detail.batch().requests
                                                             : std::vector{request},
                                          include, m_page.window(), m_projectName);
        connect(dialog, &DecisionDialog::decided, this,
                std::bind_front(&RequestActions::showDecided, this, action));
        // Refresh even after Cancel, because the call may have succeeded although its response was
        // lost.
        connect(dialog, &QDialog::rejected, this, &RequestActions::refresh);
        openDecision(dialog);
    };
}

void RequestActions::showDecided(DecisionAction action, std::vector<api::AccessRequest> requests)
{
    const QUuid shown = m_detail.shownId();
    // The last request stands for a set. A notice about the shown one would be omitted, although
    // the page is about to move on.
    std::ranges::stable_partition(requests, [&](const auto &each) { return each.id == shown; });
    const api::AccessRequest &first = requests.front();
    const bool isSingle = requests.size() == 1 && !first.set && !m_detail.isBatch();
    if (isSingle && first.id == shown)
        m_detail.take(first);
    if (isSingle && action != DecisionAction::Withdraw && action != DecisionAction::Emergency)
        Q_EMIT decided(first);
    else if (!isSingle && action != DecisionAction::Withdraw)
        Q_EMIT decidedSeveral();
    if (action == DecisionAction::Review)
        m_page.showNotice(
            {.text = decisionNotice(action, requests), .stay = Notice::Stay::UntilReplaced});
    else
        showAndFollow(requests, std::bind_front(decisionNotice, action));
    m_page.takeFocus();
    Q_EMIT changed();
    // If the page has moved on to the next request, that one is already being fetched.
    if (m_detail.shownId() == shown)
        m_detail.refresh();
}

void RequestActions::openDecision(QDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    m_decision = dialog;
    dialog->open();
}

void RequestActions::openUndo(UndoDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &UndoDialog::submitted, this, &RequestActions::showSent);
    dialog->open();
}

void RequestActions::requestAgain(const api::AccessRequest &request)
{
    if (canRequestSetAgain(m_detail.members())) {
        auto *form = makeFormForSet(m_session, m_detail.members(), m_page.window());
        connect(form, &ChangeSeveralDialog::noticeRaised, &m_page, &Page::showNotice);
        connect(form, &QDialog::finished, this, &RequestActions::refresh);
        return form->open();
    }
    const auto earlier = withOwnFiles(lock::requestAsOrdered, request);
    if (!earlier)
        return m_page.showNotice({.text = earlier.error().message, .tone = Tone::Bad});
    if (earlier->undoesId)
        return openUndo(
            new UndoDialog(m_session, *earlier, UndoDialog::Start::FromUndo, m_page.window()));
    auto *dialog = new SubmitRequestDialog(m_session, m_store, m_page.window());
    dialog->startWith(*earlier);
    openSubmit(dialog);
}

void RequestActions::openSubmit(SubmitRequestDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &SubmitRequestDialog::submitted, this, &RequestActions::showSent);
    connect(dialog, &SubmitRequestDialog::submittedSeveral, this, &RequestActions::showSentSeveral);
    dialog->open();
}

void RequestActions::showSentSeveral(const std::vector<api::AccessRequest> &requests)
{
    showSent(requests.back());
    showAndFollow(requests, noticeOfSubmissions);
}

void RequestActions::showSent(const api::AccessRequest &request)
{
    Q_EMIT sent(request);
    showAndFollow(request, submissionNotice(request));
    Q_EMIT changed();
}

void RequestActions::comment(const api::AccessRequest &request)
{
    auto *dialog = new CommentDialog(m_session, request, m_page.window());
    connect(dialog, &QDialog::finished, &m_detail, &RequestDetail::refresh);
    // Open the comment dialog like a decision dialog, so that the page keeps its selection in the
    // meantime.
    openDecision(dialog);
}

void RequestActions::showAndFollow(const api::AccessRequest &request, const QString &text)
{
    m_watch.follow(request);
    // Remove the previous notice, which would seem to be about this request.
    m_page.notices().removeLatest();
    if (hasFailed(request))
        return showNoticeFor(request, {failureNotice(request), Tone::Bad},
                             Notice::Stay::UntilClosed);
    // Only use green once nothing can fail anymore.
    const bool isGood =
        !m_watch.isGoingOn(request) && !lacksReceipt(request) && !isPartOfUnwrittenSet(request);
    showNoticeFor(request, {text, isGood ? Tone::Good : Tone::Info}, Notice::Stay::UntilReplaced);
}

void RequestActions::showAndFollow(const std::vector<api::AccessRequest> &requests,
                                   const TextOfSeveral &textOf)
{
    if (requests.size() == 1 || isInSetOfChanges(requests.back()))
        return showAndFollow(requests.back(), textOf(requests));
    for (const api::AccessRequest &request : requests)
        m_watch.follow(request);
    m_several = requests;
    m_textOfSeveral = textOf;
    showNoticeForSeveral();
}

void RequestActions::showNoticeForSeveral()
{
    bool isGoingOn = false;
    bool isGood = true;
    for (const api::AccessRequest &request : m_several) {
        isGoingOn = isGoingOn || m_watch.isGoingOn(request);
        isGood = isGood && request.status == api::RequestStatus::Executed && request.note.isEmpty();
        isGood = isGood && !lacksReceipt(request);
    }
    const Tone tone = isGood && !isGoingOn ? Tone::Good : Tone::Info;
    m_page.showNotice({.text = m_textOfSeveral(m_several),
                       .tone = std::ranges::any_of(m_several, hasFailed) ? Tone::Bad : tone,
                       .subject = subjectOfSeveral,
                       .stay = Notice::Stay::UntilReplaced});
}

void RequestActions::showProgress(const api::AccessRequest &before, const api::AccessRequest &now)
{
    const QString subject = core::toText(now.id);
    const auto among = std::find_if(m_several.begin(), m_several.end(),
                                    [&](const auto &each) { return each.id == now.id; });
    if (among != m_several.end()) {
        *among = now;
        if (m_page.notices().shown().subject == subjectOfSeveral)
            showNoticeForSeveral();
    }
    // Open the values automatically, unless the user has moved on to something else.
    if (now.id == m_awaitedRepeatReveal && now.isReadyToReveal()) {
        m_awaitedRepeatReveal = QUuid();
        if (m_detail.isVisible() && m_detail.shownId() == now.id &&
            !QApplication::activeModalWidget())
            reveal(now);
    }
    // No notice is needed once the values are gone, or if the user corrected their request and now
    // follows the correction.
    if (before.isReadyToReveal() || (now.correctedById && now.requesterId == m_session.user().id))
        return m_page.notices().remove(subject);
    const ProgressText progress = progressText(now, now.requesterId == m_session.user().id);
    const Notice shown = m_page.notices().shown();
    // A failure is always shown. Other progress must not replace a notice about something else.
    if (progress.tone == Tone::Bad)
        showNoticeFor(now, progress, Notice::Stay::UntilClosed);
    else if (shown.text.isEmpty() || shown.subject == subject)
        showNoticeFor(now, progress, Notice::Stay::UntilReplaced);
    else
        m_page.notices().remove(subject);
}

void RequestActions::showNoticeFor(const api::AccessRequest &request, const ProgressText &progress,
                                   Notice::Stay stay)
{
    const QString id = core::toText(request.id);
    if (isInDetail(request.id) && !request.isPending())
        return m_page.notices().remove(id);
    const Notice notice{.text = progress.text,
                        .tone = progress.tone,
                        .action = tr("Show request"),
                        .run = [this, wanted = request.id] { Q_EMIT m_detail.otherWanted(wanted); },
                        .subject = id,
                        .stay = stay};
    m_page.showNotice(notice);
}

void RequestActions::revealAgain(const api::AccessRequest &request)
{
    if (m_repeatRevealCall.isRunning())
        return;
    if (const auto may =
            checkNotLocked(lock::shownLocationOf(request), tr("Revealing values again"));
        !may)
        return m_page.showNotice({.text = may.error().message, .tone = Tone::Bad});
    m_session.requests().revealAgain(
        request.id, {}, client::makeIdempotencyKey(), m_repeatRevealCall,
        [this](const auto &response) {
            if (!response) {
                m_page.showNotice({.text = problemText(response.error()), .tone = Tone::Bad});
                return m_detail.refresh();
            }
            m_awaitedRepeatReveal = response->id;
            showSent(*response);
        });
}

void RequestActions::reveal(const api::AccessRequest &request)
{
    const bool isOfSet = m_detail.isSet() && !m_detail.members().empty();
    auto *dialog = new RevealDialog(m_session, isOfSet ? m_detail.members() : std::vector{request},
                                    m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    // Refresh, because the detail pane shows which values are left.
    connect(dialog, &QDialog::finished, &m_detail, &RequestDetail::refresh);
    dialog->open();
}

void RequestActions::showSecretOf(const api::AccessRequest &request)
{
    Q_EMIT m_page.pageWanted(
        u"secrets"_s, secretArgument(request.secretId.value_or(QUuid()), request.shownName()));
}

} // namespace sb::console

#include "moc_request_actions.cpp"
