#include "console/requests/submit/undo_dialog.h"

#include "console/requests/text/set_text.h"
#include "console/style/text_style.h"
#include "console/widgets/fact_area.h"
#include "shared/api/change_text.h"
#include "shared/lock/order_request.h"
#include "shared/model/request_warning.h"

namespace sb::console {

using namespace Qt::StringLiterals;

QString undoWarningText(const api::UndoPreview &preview, const QString &code)
{
    return code == "exposes_hidden_value"_L1 ? oneLine(preview.exposureText)
                                             : model::warningText(code);
}

UndoDialog::UndoDialog(Session &session, const api::AccessRequest &request, Start start,
                       QWidget *parent)
    : RequestForm(session,
                  request.deletesSecret ? tr("Undo this deletion?") : tr("Undo this change?"),
                  tr("&Request undo"), parent),
      m_session(session),
      m_undoneId(start == Start::FromUndo ? request.undoesId.value() : request.id),
      m_warnings(addNote(u"warnings"_s)), m_later(new ScheduleField(this))
{
    setObjectName(u"undoDialog"_s);
    const bool isAgain = start == Start::FromUndo;
    if (isAgain)
        reasonField().setPlainText(request.justification);
    if (isAgain && request.mayCorrect.value_or(false)) {
        m_correctedId = request.id;
        m_later->setTime(request.notBefore);
        setHeading(tr("Correct your request"));
        sendButton().setText(tr("Submit &correction"));
    }
    auto *facts = new FactArea(tr("Change"), this);
    facts->facts().setFacts({{tr("Secret"), request.shownName(), true},
                             {tr("Environment"), request.environment.value_or(QString())},
                             {tr("Keys"), request.targetKeys.join(u", "_s), true}});
    column().insertWidget(1, facts);
    column().insertWidget(1, m_order);
    if (!isAgain && request.set && isInSetOfChanges(request)) {
        setHeading(tr("Undo only this secret?"));
        addNote(u"partOfSet"_s)
            ->showMessage(Tone::Warning, tr("This secret is one of %1 in a set. %2 keep their "
                                            "new values unless they are undone too.")
                                             .arg(request.set->size)
                                             .arg(request.set->hasSucceeded()
                                                      ? tr("The others")
                                                      : tr("Any others that are written")));
    }
    if (!isAgain && request.set && request.set->openUndoId)
        addNote(u"openUndo"_s)
            ->showMessage(Tone::Warning, tr("An undo has already been requested for this set. "
                                            "Check whether it includes this secret."));
    Banner *effect = addNote(u"consequence"_s);
    effect->showMessage(Tone::Info,
                        tr("%1 This needs the same approvals as any other change to this secret.")
                            .arg(isAgain                 ? api::undoText(request)
                                 : request.deletesSecret ? api::undoText({.restoresSecret = true})
                                                         : api::undoEffect(request.versionBefore)));
    sendButton().setAccessibleDescription(effect->text());
    addBelowForm(m_order->summary());
    if (isAgain)
        m_order->showChangeOf(request);
    else
        m_order->showChange(request);
    addReason();
    Fold &time = fold(tr("Set when the values are written"), tr("Schedule"));
    addField(u"/not_before"_s, tr("&Not before"), m_later);
    setFieldVisible(time, !request.deletesSecret);
    const auto sumUp = [this, &time] { time.setSummary(tr("· %1").arg(m_later->summary())); };
    connect(&m_later->input(), &QLineEdit::textChanged, this, sumUp);
    sumUp();
    reasonField().moveCursor(QTextCursor::End);
    reasonField().setFocus();
    fetchWarnings();
}

void UndoDialog::reject()
{
    // Closing during the call would leave the order unsaved, so that nobody could check its
    // receipt.
    if (!requestSender().hasSigned() || !asksToWait())
        RequestForm::reject();
}

void UndoDialog::fetchWarnings()
{
    m_session.requests().previewUndo(m_undoneId, m_preview, [this](const auto &response) {
        if (!response)
            return fail(response.error());
        m_shown = *response;
        clearProblem();
        QStringList texts;
        Tone tone = Tone::Warning;
        for (const QString &code : response->warnings) {
            // Skip this warning, because the effect note already says the same.
            if (code != "restores_secret"_L1)
                texts.append(undoWarningText(*response, code));
            if (model::warningLevel(code) == "danger"_L1)
                tone = Tone::Bad;
        }
        if (!texts.isEmpty())
            m_warnings->showMessage(tone, texts.join(u'\n'));
    });
}

void UndoDialog::send()
{
    if (!m_shown)
        return fetchWarnings();
    if (!m_later->time())
        return showFault(u"/not_before"_s, m_later->time().error().message);
    if (const auto shown = m_order->checkShown(); !shown)
        return showProblem(shown.error().message);
    const client::UndoDraft draft{.justification = reason(),
                                  .notBefore = *m_later->time(),
                                  .correctsId = m_correctedId,
                                  .overwriteNewer = m_shown->overwriteNewer};
    QObject *context = call().start();
    const auto done = call().ending<api::AccessRequest>(
        [this](const client::ApiResult<api::AccessRequest> &response) {
            if (!response)
                return fail(response.error());
            accept();
            Q_EMIT submitted(*response);
        });
    const std::optional<lock::Order> &undone = m_order->undone();
    if (!undone)
        return m_session.requests().undo(m_undoneId, draft, key().text(), context,
                                         withoutOrder(done));
    client::RequestDraft wanted{lock::requestOf({.secret = undone->secret})};
    wanted.justification = draft.justification;
    wanted.notBefore = draft.notBefore;
    wanted.correctsId = draft.correctsId;
    wanted.undoesId = m_undoneId;
    requestSender().send(wanted, {.undo = lock::idOf(*undone)}, key().text(), context, done);
}

} // namespace sb::console

#include "moc_undo_dialog.cpp"
