#include "console/requests/decide/decision_dialog.h"

#include "console/requests/text/set_text.h"
#include "console/requests/text/timeline_text.h"
#include "console/session/error_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "console/widgets/first_size.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QCoreApplication>
#include <QMenu>
#include <QScrollBar>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using api::DecisionAction;
using api::DecisionItem;
using client::ApiResult;

namespace {

struct DecisionLabels
{
    QString title;
    QString button;
};

/// `count` is the number of selected requests, or nullopt if only one request is shown.
DecisionLabels labelsOf(DecisionAction action, const api::DecisionPreview &preview,
                        std::optional<int> count)
{
    const auto decidable = std::ranges::find_if(preview.items, &DecisionItem::isDecidable);
    const AccessRequest first =
        decidable == preview.items.end() ? AccessRequest() : decidable->request;
    const QString others = count ? tr("these requests") : tr("this request");
    const QString subject = first.set && (count || preview.isAllOrNone) ? tr("this set") : others;
    const QString number = !count ? QString()
                           : preview.isAllOrNone
                               ? u' ' + tr("set")
                               : u' ' + counted(*count, tr("request"), tr("requests"));
    switch (action) {
    case DecisionAction::Approve:
        if (!count && first.deletesSecret)
            return {tr("Approve this deletion?"), tr("&Approve deletion")};
        return {tr("Approve %1?").arg(subject), tr("&Approve%1").arg(number)};
    case DecisionAction::Reject:
        if (!first.isPending())
            return {tr("Stop %1?").arg(subject), tr("&Stop%1").arg(number)};
        return {tr("Reject %1?").arg(subject), tr("&Reject%1").arg(number)};
    case DecisionAction::Withdraw:
        return {tr("Withdraw %1?").arg(subject),
                count ? tr("&Withdraw%1").arg(number) : tr("&Withdraw request")};
    case DecisionAction::Emergency:
        return {tr("Give %1 emergency approval?").arg(subject),
                tr("&Approve%1 without votes").arg(number)};
    case DecisionAction::Review:
        break;
    }
    return {tr("Close the emergency review of %1?").arg(subject),
            count > 1 ? tr("Close %1 re&views").arg(count.value_or(0)) : tr("Close re&view")};
}

/// Returns a link that offers common reasons for a rejection, and puts the chosen one in `field`.
QPushButton *makeTemplatesLink(QPlainTextEdit &field)
{
    auto *link = new QPushButton(tr("&Use a template…"), field.parentWidget());
    link->setObjectName(u"templates"_s);
    link->setToolTip(tr("Insert a common reason. You can edit it afterwards."));
    link->setAutoDefault(false);
    setTone(*link, u"inlineLink"_s);
    auto *menu = new QMenu(link);
    for (const QString &reason :
         {tr("The reason does not explain what this is for."),
          tr("Please try this in another environment first."),
          tr("This secret belongs to another team. Please ask them."),
          tr("Not now: we are in a change freeze."),
          tr("The keys look wrong. Please check them and submit a new request.")})
        menu->addAction(reason, &field, [&field, reason] {
            field.setPlainText(reason);
            field.setFocus();
        });
    QObject::connect(link, &QPushButton::clicked, menu,
                     [=] { menu->popup(link->mapToGlobal(link->rect().bottomLeft())); });
    return link;
}

/// Processes all pending layout requests now. Otherwise, each level of widgets would need one turn
/// of the event loop to get its size.
void finishLayoutsIn(QWidget &widget)
{
    for (QWidget *child : widget.findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        finishLayoutsIn(*child);
    QCoreApplication::sendPostedEvents(&widget, QEvent::LayoutRequest);
}

/// Scrolls to a note whose text has just been set. Call it right after `makeRoom`, which then
/// measures the new content.
void bringIntoView(QWidget &note)
{
    finishLayoutsIn(*note.window());
    QTimer::singleShot(0, &note, [&note] {
        finishLayoutsIn(*note.window());
        for (QWidget *part = &note; !part->isWindow(); part = part->parentWidget()) {
            if (auto *area = qobject_cast<QScrollArea *>(part))
                area->ensureWidgetVisible(&note, 0, spacing::four * 3);
        }
    });
}

} // namespace

DecisionDialog::DecisionDialog(Session &session, DecisionAction action,
                               const std::vector<AccessRequest> &requests, api::Inclusion include,
                               QWidget *parent, const NameOf &projectName)
    : GuardedDialog({}, {}, parent), m_session(session),
      m_action(action), m_input{.action = action, .include = include},
      m_view(new DecisionView(projectName, this)),
      m_order(new OrderToApprove(session,
                                 action == DecisionAction::Emergency ? lock::Role::Emergency
                                                                     : lock::Role::Approve,
                                 sendButton(), this))
{
    setObjectName(u"decisionDialog"_s);
    const AccessRequest &first = requests.front();
    const bool coversSet = isInSet(first) && include != api::Inclusion::None;
    // Name a set by its own ID, which outlives the correction of a member.
    for (const AccessRequest &request : requests)
        m_input.requestIds.append(
            core::toText(coversSet ? first.setId.value_or(first.id) : request.id));
    m_input.requestIds.removeDuplicates();

    column().insertWidget(1, m_view);
    column().insertWidget(1, m_order);
    // The Tab key stops here only if there is something to scroll.
    connect(area().verticalScrollBar(), &QScrollBar::rangeChanged, this,
            [this](int least, int most) {
                area().setFocusPolicy(most > least ? Qt::StrongFocus : Qt::NoFocus);
            });
    connect(area().verticalScrollBar(), &QScrollBar::valueChanged, this,
            &DecisionDialog::checkValuesSeen);
    area().setAccessibleName(tr("What you are deciding"));
    if (action == DecisionAction::Withdraw)
        buttons().button(QDialogButtonBox::Cancel)->setFocus();
    else
        addTextField();
    if (action == DecisionAction::Reject || action == DecisionAction::Withdraw)
        setTone(sendButton(), u"danger"_s);
    m_effect->setObjectName(u"effect"_s);
    addBelowForm(m_order->summary());
    addBelowForm(*m_effect);
    reserveRoom(0);
    m_selectAnyway->setObjectName(u"selectAnyway"_s);
    m_selectAnyway->setToolTip(tr("Select the requests whose only concerns are shared warnings"));
    m_selectAnyway->setAutoDefault(false);
    setTone(*m_selectAnyway, u"link"_s);
    addToFooter(*m_selectAnyway);

    connect(m_selectAnyway, &QPushButton::clicked, this, [this] {
        for (QAbstractButton *tick : m_view->heldBySharedWarnings())
            tick->click();
    });
    connect(m_view, &DecisionView::selectionChanged, this, [this] {
        showEffect();
        offerButtonAfterOwnChange();
    });
    connect(m_order, &OrderView::grown, this, [this] {
        pause();
        makeRoom();
    });
    connect(&session, &Session::refreshDue, this, [this](const ReceivedEvents &events) {
        const auto mayChange = [&events](const DecisionItem &item) {
            return mayChangeRequest(events, item.request);
        };
        if (m_state != State::Current || std::ranges::any_of(m_view->preview().items, mayChange))
            fetchPreview();
    });
    m_retry.setSingleShot(true);
    m_retry.callOnTimeout(this, &DecisionDialog::fetchPreview);
    // A single request can be read while its preview loads.
    if (requests.size() == 1 && !isInSet(first) && include != api::Inclusion::Similar)
        showPreview({.items = {{.request = first}}});
    else
        showEffect();
    fetchPreview();
}

bool DecisionDialog::isApproval() const
{
    return m_action == DecisionAction::Approve || m_action == DecisionAction::Emergency;
}

void DecisionDialog::addTextField()
{
    // Put the field below the scrolling part, so that focusing it can't scroll a concern away.
    auto *holder = new QFrame(this);
    holder->setProperty("role", u"line"_s);
    QFormLayout *rows = makeFormLayout();
    rows->setContentsMargins(0, spacing::half, 0, 0);
    holder->setLayout(rows);
    addBelowForm(*holder);
    continueIn(*rows);
    m_text = new QPlainTextEdit(this);
    m_text->setObjectName(u"text"_s);
    m_text->setTabChangesFocus(true);
    m_text->setFixedHeight(fontMetrics().height() * 2 + spacing::two);
    const bool isOptional = m_action == DecisionAction::Approve;
    const bool isComment = isOptional || m_action == DecisionAction::Review;
    const QString hint = isOptional ? tr("Optional. Visible to anyone who can see the request.")
                                    : tr("Others can read this. Don't include secrets.");
    addField(u"/text"_s, isComment ? tr("&Comment") : tr("Reaso&n"), m_text);
    m_text->setAccessibleDescription(hint);
    QList<QWidget *> beside{makeLabel(TextRole::Muted, hint, this)};
    if (m_action == DecisionAction::Reject)
        beside.append(makeTemplatesLink(*m_text));
    addBesideLabel(*m_text, beside);
    if (isOptional) {
        sendButton().setToolTip(tr("Or press Enter (Ctrl+Enter in the comment field)"));
        focusButtonWhenEnabled();
    } else {
        m_text->setFocus();
    }
}

void DecisionDialog::fetchPreview()
{
    if (m_state == State::Closed)
        return;
    // What the user has confirmed must not change while it's being sent.
    m_isPreviewDue = m_previewCall.isRunning() || call().isRunning();
    if (m_isPreviewDue)
        return;
    m_session.requests().previewDecision(m_input, m_previewCall,
                                         [this](ApiResult<api::DecisionPreview> response) {
                                             if (!response)
                                                 showLoadError(response.error());
                                             else
                                                 takePreview(std::move(*response));
                                             offerButton();
                                             if (m_isPreviewDue)
                                                 fetchPreview();
                                         });
}

void DecisionDialog::takePreview(api::DecisionPreview preview)
{
    // The unnamed members of a set of reads aren't affected.
    if (m_input.include == api::Inclusion::None && !preview.isAllOrNone)
        std::erase_if(preview.items, [this](const DecisionItem &item) {
            return !m_input.requestIds.contains(core::toText(item.request.id));
        });
    if (preview.items.empty())
        return showProblem(tr("You can no longer see this request."));
    const bool isFirst = m_input.seen.isEmpty();
    const bool hasOtherToken = preview.token != m_view->preview().token;
    const State before = std::exchange(m_state, State::Current);
    // An update that arrives in the background may go unread. Keeping the old token makes the
    // server refuse the next attempt, and only then does the update count as seen.
    if (before == State::Refused || preview.updateText.isEmpty())
        m_input.seen = preview.token;
    // Keep listing the same requests, including any that stop being routine.
    if (m_input.include == api::Inclusion::Similar && !preview.items.front().request.set) {
        m_input.include = api::Inclusion::Set;
        m_input.requestIds.clear();
        for (const DecisionItem &item : preview.items)
            m_input.requestIds.append(core::toText(item.request.id));
    }
    if (before != State::Current) {
        clearProblem();
        pause();
    }
    showPreview(preview);
    // Lay out a long list now, so that this doesn't use up the user's time to read it.
    finishLayoutsIn(*this);
    if (hasOtherToken)
        m_hasSeenValues = false;
    if (std::ranges::none_of(preview.items, &DecisionItem::isDecidable))
        return showClosed();
    if (before == State::Refused)
        showChange(
            tr("Nothing was saved. %1 Review it, then confirm again.").arg(preview.updateText));
    else if (hasOtherToken && !preview.updateText.isEmpty())
        showChange(preview.updateText);
    else if (isFirst)
        makeRoom();
    if (preview.isRefreshing)
        m_retry.start(keysPause);
}

void DecisionDialog::showLoadError(const client::ApiError &error)
{
    const bool mayPass = error.isTransient() || error.status == 401;
    if (error.isTransient() && (m_state != State::Current || m_view->preview().isRefreshing))
        m_retry.start(keysPause);
    // The token still protects the user if a refresh fails.
    if (mayPass && m_state == State::Current)
        return;
    if (m_state == State::Current)
        m_state = State::Loading;
    // A request can always be stopped, because there is nothing that the user must see first.
    if (mayPass && m_view->isSingle() && !isApproval() && m_action != DecisionAction::Review)
        m_state = State::Current;
    else
        showProblem(
            mayPass ? tr("You can decide once the request has loaded. %1").arg(problemText(error))
                    : problemText(error));
}

void DecisionDialog::showPreview(const api::DecisionPreview &preview)
{
    m_view->setPreview(preview);
    if (isApproval() && m_view->isSingle())
        m_order->follow(preview.items.front().request);
    showEffect();
}

void DecisionDialog::showEffect()
{
    const api::DecisionPreview &preview = m_view->preview();
    const int count = static_cast<int>(m_view->selectedIds().size());
    const DecisionLabels labels =
        labelsOf(m_action, preview, m_view->isSingle() ? std::nullopt : std::optional(count));
    setHeading(labels.title);
    // A locked secret's order sets its own label.
    if (!m_order->isLocked())
        sendButton().setText(labels.button);
    const qsizetype held = m_view->heldBySharedWarnings().size();
    m_selectAnyway->setText(tr("Select %1 anyway").arg(held));
    m_selectAnyway->setVisible(held > 0);
    if (preview.effectText.isEmpty())
        return m_effect->hide();

    const int skipped =
        static_cast<int>(std::ranges::count_if(preview.items, &DecisionItem::isDecidable)) - count;
    QStringList sentences{preview.effectText};
    if (skipped > 0)
        sentences = {
            counted(skipped, tr("request is not selected."), tr("requests are not selected.")),
            preview.partialEffectText};
    sentences += preview.notes;
    // A single request shows this below its keys.
    if (const auto &checks = preview.items.front().request.valueChecks;
        checks && m_view->isSingle())
        sentences.removeAll(checks->summaryText);
    const bool isProduction = std::ranges::any_of(
        preview.items, [](const DecisionItem &item) { return item.request.isProduction(); });
    const Tone usual = m_action == DecisionAction::Emergency ? Tone::Warning : Tone::Info;
    m_effect->showMessage(isProduction ? Tone::Production : usual,
                          Sentence()
                              .add(isProduction ? tr("Production.") : QString(), Emphasis::Bold)
                              .add(isProduction ? u" "_s : QString())
                              .add(oneLine(api::withLocalTimes(sentences.join(u' ')))));
    sendButton().setAccessibleDescription(m_effect->text());
}

void DecisionDialog::showChange(const QString &text)
{
    problemNote().showMessage(Tone::Warning, oneLine(text).simplified());
    // Keep the focus off the button, so that a later Enter doesn't confirm either.
    if (m_text && (focusWidget() == &sendButton() || focusWidget() == this))
        m_text->setFocus();
    pause();
    makeRoom();
    bringIntoView(m_view->newConcern() ? *m_view->newConcern() : *m_effect);
}

void DecisionDialog::showClosed()
{
    const std::vector<DecisionItem> &items = m_view->preview().items;
    QStringList reasons;
    for (const DecisionItem &item : items)
        reasons.append(oneLine(api::withLocalTimes(item.whyNot)));
    reasons.removeDuplicates();
    if (m_view->isSingle())
        reasons.append(outcomeText(items.front().request));
    else if (reasons.size() > 1)
        reasons = {tr("You can't decide any of these requests now. The list shows why.")};
    m_state = State::Closed;
    showProblem(m_refusal.isEmpty() ? reasons.join(u' ').trimmed() : m_refusal);
    m_effect->hide();
    sendButton().hide();
    setFieldsEnabled(false);
    buttons().button(QDialogButtonBox::Cancel)->setText(tr("Close"));
}

bool DecisionDialog::isReady() const
{
    return m_state == State::Current && !m_view->selectedIds().isEmpty();
}

bool DecisionDialog::checkValuesSeen()
{
    const std::optional<int> bottom = m_view->bottomOfValues();
    if (!bottom)
        return true;
    const QWidget *viewport = area().viewport();
    m_hasSeenValues =
        m_hasSeenValues || m_view->mapTo(viewport, QPoint(0, *bottom)).y() <= viewport->height();
    return m_hasSeenValues;
}

void DecisionDialog::showUnseenValues()
{
    showProblem(tr("Nothing was submitted, because some values were out of view. Review them "
                   "above, then confirm again."));
    pause();
    finishLayoutsIn(*this);
    QTimer::singleShot(0, this, [this] {
        finishLayoutsIn(*this);
        area().verticalScrollBar()->triggerAction(QAbstractSlider::SliderToMaximum);
    });
}

void DecisionDialog::send()
{
    // Copy what the user has confirmed now, because the keychain may wait for them.
    api::DecisionInput input{.action = m_action,
                             .requestIds = m_view->selectedIds(),
                             .text = m_text ? m_text->toPlainText().trimmed() : QString(),
                             .seen = m_input.seen};
    if (m_text && input.text.isEmpty() && m_action != DecisionAction::Approve)
        return showFault(u"/text"_s, m_action == DecisionAction::Review
                                         ? tr("Describe what you found.")
                                     : isApproval() ? tr("Explain why this cannot wait.")
                                                    : tr("Enter a reason."));
    if (isApproval() && !checkValuesSeen())
        return showUnseenValues();
    if (isApproval() && m_view->isSingle() && m_view->preview().items.front().request.deletesSecret)
        input.deletesSecret = true;
    m_isPreviewDue = m_isPreviewDue || m_previewCall.isRunning();
    m_previewCall.cancel();
    QObject *context = call().start();
    const auto done = call().ending<client::Page<AccessRequest>>(
        std::bind_front(&DecisionDialog::takeResponse, this));
    m_order->sign(
        context,
        [done](const ApiResult<AccessRequest> &failed) { done(client::apiFailure(failed)); },
        [this, input, context, done](const QString &signature) {
            api::DecisionInput withSignature = input;
            withSignature.signature = signature;
            m_session.requests().decide(withSignature, key().text(), context, done);
        });
}

void DecisionDialog::takeResponse(const ApiResult<client::Page<AccessRequest>> &response)
{
    if (response) {
        if (!response->items.empty())
            Q_EMIT decided(response->items);
        return accept();
    }
    const client::ApiError &error = response.error();
    if (client::isUnseenUpdate(error))
        m_state = State::Refused;
    else
        fail(error);
    if (error.status == 409 && !isApproval() && m_view->isSingle() &&
        !m_view->preview().items.front().request.isPending())
        m_refusal = problemText(error);
    // After a lost response, leave everything as it is, so that a retry sends the same decision.
    if (m_isPreviewDue || !error.isTransient())
        fetchPreview();
}

bool DecisionDialog::event(QEvent *event)
{
    const bool isHandled = GuardedDialog::event(event);
    // Measure against the screen, because the dialog grows with its content.
    if (event->type() == QEvent::LayoutRequest && isVisible())
        m_view->setRoom(sizeOnScreen(*this, {0, QWIDGETSIZE_MAX}).height() - height() +
                        area().height());
    return isHandled;
}

void DecisionDialog::reject()
{
    if (!asksToWait())
        GuardedDialog::reject();
}

} // namespace sb::console

#include "moc_decision_dialog.cpp"
