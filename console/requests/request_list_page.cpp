#include "console/requests/request_list_page.h"

#include "console/forms/confirm_dialog.h"
#include "console/locks/known_locks.h"
#include "console/requests/batch_text.h"
#include "console/requests/decide/comment_dialog.h"
#include "console/requests/decide/emergency_dialog.h"
#include "console/requests/request_words.h"
#include "console/session/error_text.h"
#include "console/session/session.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/secret_text.h"
#include "shared/core/uuid_text.h"
#include "shared/lock/order_request.h"
#include "shared/model/permission.h"
#include "shared/model/request_warning.h"

#include <algorithm>

#include <QApplication>
#include <QMenu>
#include <QShortcut>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiResult;

namespace {

const QString subjectOfSeveral = u"several"_s;

QString whatWithdrawingDoes(const api::AccessRequest &request)
{
    if (request.isPending())
        return request.isPatch() ? tr("Nobody can approve the request for %1 any more. The "
                                      "server deletes its new values.")
                                 : tr("Nobody can approve the request for %1 any more.");
    return request.isPatch() ? tr("The request for %1 is approved. If no agent has fetched a "
                                  "value yet, nothing is written.")
                             : tr("The request for %1 is approved. If you have not revealed a "
                                  "value yet, the values are deleted.");
}

} // namespace

RequestListPage::RequestListPage(const PageInfo &info, const PageContext &context, QWidget *parent)
    : TablePage(info, context, parent), m_names(context.session),
      m_model(*new InboxModel(projectName(), this)),
      m_detail(new RequestDetail(context.session, projectName(), this)), m_watch(context.session)
{
    using Decision = DecideRequestDialog::Decision;
    showSplit(m_model, *m_detail);
    panel().setRowName(tr("request"), tr("requests"));
    m_detail->hide();
    addKeys();
    connect(&panel().view(), &TableView::currentSourceRowChanged, this,
            &RequestListPage::rowChosen);
    connect(&panel().filter(), &TableFilterModel::rowsChanged, this, [this] {
        const int row = m_model.rowOf(core::toText(m_detail->shownId()));
        if (m_detail->isHidden() && row >= 0)
            panel().view().selectSourceRow(row);
    });
    connect(m_detail, &RequestDetail::approveWanted, this,
            [this](const auto &request) { decide(request, Decision::Approve); });
    connect(m_detail, &RequestDetail::rejectWanted, this,
            [this](const auto &request) { decide(request, Decision::Reject); });
    connect(m_detail, &RequestDetail::withdrawWanted, this, &RequestListPage::withdraw);
    connect(m_detail, &RequestDetail::revealWanted, this, &RequestListPage::reveal);
    connect(m_detail, &RequestDetail::revealAgainWanted, this, &RequestListPage::revealAgain);
    connect(m_detail, &RequestDetail::againWanted, this, &RequestListPage::requestAgain);
    connect(m_detail, &RequestDetail::undoWanted, this, [this](const api::AccessRequest &request) {
        openUndo(new UndoDialog(session(), request, UndoDialog::Start::FromChange, window()));
    });
    connect(m_detail, &RequestDetail::secretWanted, this, &RequestListPage::showSecretOf);
    connect(m_detail, &RequestDetail::commentWanted, this, &RequestListPage::comment);
    connect(m_detail, &RequestDetail::emergencyWanted, this, &RequestListPage::openEmergency);
    connect(m_detail, &RequestDetail::told, this, &Page::tell);
    connect(m_detail, &RequestDetail::otherWanted, this, &RequestListPage::showRequest);
    connect(&m_names, &NameDirectory::changed, this, [this] {
        m_model.refreshTexts();
        m_detail->refreshNames();
    });
    connect(&panel().view(), &TableView::contextMenuWanted, this,
            [this](QMenu *menu, int row) { fillMenu(*menu, m_model.at(row)); });
    connect(&panel(), &TablePanel::refreshWanted, m_detail, &RequestDetail::refresh);
    connect(&m_watch, &RequestWatch::changed, this, &RequestListPage::tellProgress);
    connect(m_detail, &RequestDetail::outcomeShown, this, [this](const QUuid &id) {
        if (isInDetail(id))
            notices().remove(core::toText(id));
    });
}

void RequestListPage::fillMenu(QMenu &menu, const api::AccessRequest &request)
{
    using Decision = DecideRequestDialog::Decision;
    if (request.mayDecide && request.isPending()) {
        menu.addAction(icon(u"approve"_s), tr("Approve…\tA"), this,
                       [this, request] { decide(request, Decision::Approve); });
        menu.addAction(icon(u"reject"_s), tr("Reject…\tR"), this,
                       [this, request] { decide(request, Decision::Reject); });
    }
    // Lists do not tell whether the user may see this very secret. Its page does.
    if (request.secretId && session().may(model::permissions::secretList))
        menu.addAction(icon(u"secret"_s), tr("Show secret\tS"), this,
                       [this, request] { showSecretOf(request); });
    menu.addAction(icon(u"copy"_s), tr("Copy link"), this,
                   [this, request] { m_detail->copyLink(request); });
}

void RequestListPage::showSecretOf(const api::AccessRequest &request)
{
    Q_EMIT pageWanted(u"secrets"_s,
                      secretArgument(request.secretId.value_or(QUuid()), request.shownName()));
}

NameOf RequestListPage::projectName()
{
    return std::cref(m_names);
}

void RequestListPage::addKey(const QKeySequence &key, const std::function<void()> &action)
{
    for (QWidget *part : std::initializer_list<QWidget *>{&panel().view(), m_detail}) {
        // The detail scrolls with the arrow keys.
        if (part == m_detail && (key == Qt::Key_Left || key == Qt::Key_Right))
            continue;
        auto *shortcut = new QShortcut(key, part);
        // The search field needs these letters. A key that is held down opens one dialog.
        shortcut->setContext(Qt::WidgetWithChildrenShortcut);
        shortcut->setAutoRepeat(false);
        connect(shortcut, &QShortcut::activated, this, action);
    }
}

void RequestListPage::addKeys()
{
    const auto add = [this](Qt::Key key, void (RequestDetail::*action)()) {
        addKey(key, std::bind_front(action, m_detail));
    };
    add(Qt::Key_A, &RequestDetail::approve);
    add(Qt::Key_R, &RequestDetail::reject);
    add(Qt::Key_C, &RequestDetail::comment);
    add(Qt::Key_E, &RequestDetail::emergency);
    add(Qt::Key_S, &RequestDetail::showSecret);
}

void RequestListPage::showRequest(const QUuid &id)
{
    const int row = m_model.rowOf(core::toText(id));
    if (row >= 0 && !panel().filter().mapFromSource(m_model.index(row, 0)).isValid())
        clearFilters();
    if (row < 0) {
        m_detail->showId(id);
    } else {
        m_detail->clear();
        m_detail->show(m_model.at(row), m_model.setAt(row));
    }
    m_detail->setVisible(true);
    panel().view().selectSourceRow(row);
    split().openDetail();
}

bool RequestListPage::isInDetail(const QUuid &id)
{
    return !m_detail->isHidden() && split().showsDetail() && m_detail->shownId() == id;
}

void RequestListPage::refresh()
{
    m_mayHaveEmergencies = true;
    TablePage::refresh();
    if (!isHidden())
        m_detail->refresh();
}

void RequestListPage::refreshAll()
{
    m_mayHaveEmergencies = true;
    TablePage::refreshAll();
    m_detail->refresh();
}

void RequestListPage::followChange(const HeardEvents &events)
{
    m_mayHaveEmergencies = m_mayHaveEmergencies || mayAddEmergency(events);
    if (mayChangeRows(events))
        TablePage::followChange(events);
    if (!isHidden())
        m_detail->followChange(events);
}

bool RequestListPage::needsPolling() const
{
    const auto changes = [now = currentTime()](const api::AccessRequest &request) {
        return changesUnheard(request, now);
    };
    return std::ranges::any_of(m_model.rows(), changes) ||
           (!m_detail->shownId().isNull() && changes(m_detail->request()));
}

void RequestListPage::fetch(const client::PageRequest &page)
{
    QObject *context = callContext();
    const auto waitsForUser = [user = session().user().id](const api::AccessRequest &request) {
        return request.isReadyToReveal() && request.requesterId == user;
    };
    fetchRows(page, context, receiving(m_model, waitsForUser));
}

void RequestListPage::fetchRows(const client::PageRequest &page, QObject *context,
                                const client::PeopleCallback<Requests> &take)
{
    client::RequestFilter wanted = filter();
    wanted.withSummary = m_asksForSummaries;
    session().requests().list(wanted, page, context,
                              [this, page, take](ApiResult<Requests> answer) {
                                  if (!answer && client::lacksSummaries(answer.error()) &&
                                      std::exchange(m_asksForSummaries, false))
                                      return fetch(page);
                                  take(std::move(answer));
                              });
}

void RequestListPage::received()
{
    QSet<QUuid> projects;
    for (const api::AccessRequest &request : m_model.rows()) {
        if (request.projectId && !request.projectId->isNull())
            projects.insert(*request.projectId);
    }
    m_names.learn(NameDirectory::Kind::Projects, projects);
    const int row = m_model.rowOf(core::toText(m_detail->shownId()));
    // Behind another page, the details stay as they are. Opening this page refreshes them.
    if (row >= 0) {
        panel().view().selectSourceRow(row);
        if (!isHidden())
            m_detail->show(m_model.at(row), m_model.setAt(row));
    } else if (m_detail->shownId().isNull()) {
        chooseFirst();
    } else if (const api::AccessRequest &shown = m_detail->request();
               !isHidden() && (shown.mayDecide || shown.mayUseEmergency.value_or(false))) {
        // It may have ended. Who sees it only for an emergency hears no event of that.
        m_detail->refresh();
    }
    lookForEmergencies();
}

void RequestListPage::lookForEmergencies()
{
    if (!isVisible() || !m_asksForEmergencies || !m_mayHaveEmergencies ||
        m_emergencyCall.isRunning())
        return;
    m_mayHaveEmergencies = false;
    session().requests().list(
        {.mayUseEmergency = true}, {.limit = 1}, m_emergencyCall, [this](const auto &answer) {
            // The list reports other errors, and the next refresh asks again.
            m_mayHaveEmergencies = m_mayHaveEmergencies || !answer || !answer->items.empty();
            if (answer)
                offerEmergencies(!answer->items.empty());
            else if (answer.error().status == 400)
                m_asksForEmergencies = false;
        });
}

void RequestListPage::chooseFirst()
{
    if (panel().filter().rowCount() == 0)
        return;
    panel().view().setCurrentIndex(
        panel().filter().index(0, panel().view().shownColumns().front()));
}

void RequestListPage::rowChosen(int row)
{
    // The details keep showing a request that has left the list, but none that a filter hides.
    // Queued, because a row that is leaving is still in the model.
    if (row < 0)
        return QTimer::singleShot(0, this, [this] {
            if (panel().view().currentSourceRow() < 0 &&
                m_model.rowOf(core::toText(m_detail->shownId())) >= 0)
                m_detail->hide();
        });
    m_detail->setVisible(true);
    m_detail->show(m_model.at(row), m_model.setAt(row));
}

void RequestListPage::decide(const api::AccessRequest &request,
                             DecideRequestDialog::Decision decision)
{
    auto *dialog = new DecideRequestDialog(session(), request, decision, window(), projectName());
    connect(dialog, &DecideRequestDialog::decided, this, [this](const api::AccessRequest &answer) {
        m_detail->take(answer);
        decided(answer);
        tellAndFollow(answer, decisionNotice(answer));
        reload();
        // The next request, if the page has gone on to it, is being fetched already.
        if (m_detail->shownId() == answer.id)
            m_detail->refresh();
    });
    connect(dialog, &QDialog::rejected, this, [this] {
        reload();
        m_detail->refresh();
    });
    openDecision(dialog);
}

void RequestListPage::openDecision(QDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    m_decision = dialog;
    dialog->open();
}

void RequestListPage::withdraw(const api::AccessRequest &request)
{
    const auto action = [this, id = request.id, key = client::makeIdempotencyKey()](
                            QObject *context, const client::PeopleCallback<void> &done) {
        session().requests().cancel(id, key, context,
                                    [this, done](const ApiResult<api::AccessRequest> &answer) {
                                        if (!answer)
                                            return done(client::apiFailure(answer));
                                        m_detail->take(*answer);
                                        tellAndFollow(*answer, tr("Request withdrawn."));
                                        done({});
                                    });
    };
    auto *dialog = new ConfirmDialog(
        {.title = tr("Withdraw this request?"),
         .what = whatWithdrawingDoes(request).arg(oneLine(request.shownName().left(400))),
         .action = tr("&Withdraw request")},
        action, window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    // The decision may have succeeded even if its reply was lost.
    connect(dialog, &QDialog::finished, this, [this] {
        reload();
        m_detail->refresh();
    });
    dialog->open();
}

void RequestListPage::openUndo(UndoDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &UndoDialog::submitted, this, &RequestListPage::showSent);
    dialog->open();
}

void RequestListPage::requestAgain(const api::AccessRequest &request)
{
    const auto earlier = withOwnFiles(lock::requestAsOrdered, request);
    if (!earlier)
        return tell({.text = earlier.error().message, .tone = Tone::Bad});
    if (earlier->undoesId)
        return openUndo(new UndoDialog(session(), *earlier, UndoDialog::Start::FromUndo, window()));
    auto *dialog = new SubmitRequestDialog(session(), store(), window());
    dialog->startWith(*earlier);
    openSubmit(dialog);
}

void RequestListPage::openSubmit(SubmitRequestDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    expectRequestOf(*dialog);
    dialog->open();
}

void RequestListPage::expectRequestOf(SubmitRequestDialog &dialog)
{
    connect(&dialog, &SubmitRequestDialog::submitted, this, &RequestListPage::showSent);
    connect(&dialog, &SubmitRequestDialog::submittedSeveral, this,
            &RequestListPage::showSentSeveral);
}

void RequestListPage::showSentSeveral(const std::vector<api::AccessRequest> &requests)
{
    showSent(requests.back());
    tellAndFollow(requests, noticeOfSubmissions);
    for (const api::AccessRequest &request : requests)
        warnOfShownValue(request);
}

void RequestListPage::showSent(const api::AccessRequest &request)
{
    if (!isVisible())
        Q_EMIT pageWanted(info().id, {});
    showOwn();
    m_detail->setVisible(true);
    m_detail->show(request);
    // Its row arrives later.
    panel().view().selectSourceRow(m_model.rowOf(core::toText(request.id)));
    tellAndFollow(request, submissionNotice(request));
    warnOfShownValue(request);
    split().openDetail();
    takeFocus();
    reload();
}

void RequestListPage::warnOfShownValue(const api::AccessRequest &request)
{
    const QString code = u"value_in_justification"_s;
    if (request.warnings.contains(code))
        tell({.text = model::warningText(code),
              .tone = Tone::Bad,
              .subject = code,
              .stay = Notice::Stay::UntilClosed});
}

void RequestListPage::openEmergency(const api::AccessRequest &request)
{
    auto *dialog = new EmergencyDialog(session(), request, window(), projectName());
    connect(dialog, &QDialog::accepted, this, [this, request] {
        if (!request.emergency)
            return m_watch.follow(request);
        decided(request);
        tell({.text = tr("The review is closed."), .stay = Notice::Stay::UntilReplaced});
    });
    // The call may have succeeded even if its reply was lost.
    connect(dialog, &QDialog::finished, this, [this] {
        reload();
        m_detail->refresh();
    });
    openDecision(dialog);
}

void RequestListPage::comment(const api::AccessRequest &request)
{
    auto *dialog = new CommentDialog(session(), request, window());
    connect(dialog, &QDialog::finished, m_detail, &RequestDetail::refresh);
    // The page keeps its selection meanwhile, as during a decision.
    openDecision(dialog);
}

void RequestListPage::tellAndFollow(const api::AccessRequest &request, const QString &text)
{
    m_watch.follow(request);
    // It would seem to be about this request.
    notices().removeLatest();
    // Green only when nothing can fail any more.
    const bool isGood = !m_watch.isGoingOn(request) && !lacksReceipt(request);
    tellAbout(request, {text, isGood ? Tone::Good : Tone::Info}, Notice::Stay::UntilReplaced);
}

void RequestListPage::tellAndFollow(const std::vector<api::AccessRequest> &requests,
                                    TextOfSeveral textOf)
{
    for (const api::AccessRequest &request : requests)
        m_watch.follow(request);
    m_several = requests;
    m_textOfSeveral = textOf;
    tellAboutSeveral();
}

void RequestListPage::tellAboutSeveral()
{
    bool isGoingOn = false;
    bool isGood = true;
    for (const api::AccessRequest &request : m_several) {
        isGoingOn = isGoingOn || m_watch.isGoingOn(request);
        isGood = isGood && request.status == api::RequestStatus::Executed && request.note.isEmpty();
        isGood = isGood && !lacksReceipt(request);
    }
    tell({.text = m_textOfSeveral(m_several),
          .tone = isGood && !isGoingOn ? Tone::Good : Tone::Info,
          .subject = subjectOfSeveral,
          .stay = Notice::Stay::UntilReplaced});
}

void RequestListPage::tellProgress(const api::AccessRequest &before, const api::AccessRequest &now)
{
    const QString subject = core::toText(now.id);
    const auto among = std::find_if(m_several.begin(), m_several.end(),
                                    [&](const auto &each) { return each.id == now.id; });
    if (among != m_several.end()) {
        *among = now;
        if (notices().shown().subject == subjectOfSeveral)
            tellAboutSeveral();
    }
    // No dialog interrupts a user who has turned to something else.
    if (now.id == m_awaitedLook && now.isReadyToReveal()) {
        m_awaitedLook = QUuid();
        if (m_detail->isVisible() && m_detail->shownId() == now.id &&
            !QApplication::activeModalWidget())
            reveal(now);
    }
    // The user follows the correction instead.
    if (before.isReadyToReveal() || (now.correctedById && now.requesterId == session().user().id))
        return notices().remove(subject);
    const ProgressText news = progressText(now, now.requesterId == session().user().id);
    const Notice shown = notices().shown();
    // Only bad news replaces a notice about something else.
    if (news.tone == Tone::Bad)
        tellAbout(now, news, Notice::Stay::UntilClosed);
    else if (shown.text.isEmpty() || shown.subject == subject)
        tellAbout(now, news, Notice::Stay::UntilReplaced);
    else
        notices().remove(subject);
}

void RequestListPage::tellAbout(const api::AccessRequest &request, const ProgressText &news,
                                Notice::Stay stay)
{
    const QString id = core::toText(request.id);
    if (isInDetail(request.id) && !request.isPending())
        return notices().remove(id);
    const Notice notice{.text = news.text,
                        .tone = news.tone,
                        .action = tr("Show request"),
                        .run = [this, wanted = request.id] { showRequest(wanted); },
                        .subject = id,
                        .stay = stay};
    tell(notice);
}

void RequestListPage::revealAgain(const api::AccessRequest &request)
{
    if (m_lookCall.isRunning())
        return;
    if (const auto may = checkNotLocked(lock::shownLocationOf(request), tr("A repeat reveal"));
        !may)
        return tell({.text = may.error().message, .tone = Tone::Bad});
    session().requests().revealAgain(
        request.id, {}, client::makeIdempotencyKey(), m_lookCall, [this](const auto &look) {
            if (!look) {
                tell({.text = problemText(look.error()), .tone = Tone::Bad});
                return m_detail->refresh();
            }
            m_awaitedLook = look->id;
            showSent(*look);
        });
}

void RequestListPage::reveal(const api::AccessRequest &request)
{
    auto *dialog = new RevealDialog(session(), request, window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    // The details tell which values are left.
    connect(dialog, &QDialog::finished, m_detail, &RequestDetail::refresh);
    dialog->open();
}

} // namespace sb::console

#include "moc_request_list_page.cpp"
