#include "console/requests/submit/delete_dialog.h"

#include "console/requests/submit/draft_preview.h"
#include "console/style/text_style.h"
#include "shared/api/request_text.h"
#include "shared/api/request_warnings.h"

namespace sb::console {

using namespace Qt::StringLiterals;

DeleteSecretDialog::DeleteSecretDialog(Session &session, const api::SecretDetails &secret,
                                       const api::AccessRequest &target, QWidget *parent)
    : RequestForm(session, {}, tr("Request &deletion"), parent),
      m_session(session), m_draft{{.targetProviderType = target.targetProviderType,
                                   .targetProviderConfig = target.targetProviderConfig,
                                   .targetSecretRef = target.targetSecretRef,
                                   .clusterName = target.clusterName,
                                   .unnamedStore = target.unnamedStore}},
      m_warnings(addNote(u"warnings"_s)), m_effect(addNote(u"effect"_s)),
      m_isLockedOnServer(secret.isLocked)
{
    setObjectName(u"deleteSecretDialog"_s);
    nameSecret(tr("Delete %1"), secret);
    setTone(sendButton(), u"danger"_s);
    addReason();
    reserveRoom(180);
    if (!refusesLocked())
        fetchPreview();
}

void DeleteSecretDialog::fetchPreview()
{
    api::RequestDraft wanted = placedDraftOf(m_draft, api::RequestType::Patch, {});
    wanted.deletesSecret = true;
    m_session.requests().preview(wanted, m_preview, [this](const auto &response) {
        if (!response)
            return showRefusal(response.error());
        showPreview(*response);
    });
}

void DeleteSecretDialog::showPreview(const api::RequestPreview &preview)
{
    clearProblem();
    m_isLockedOnServer = preview.isLocked;
    if (refusesLocked())
        return;
    if (const auto text = api::findWarning(preview, u"cannot_delete"))
        return refuse(*text);
    showPreviewWarnings(*m_warnings, preview);
    showReasonHint(preview.justificationHint);
    showEffectIn(*m_effect, preview.isProduction, tr("Deletes the secret."),
                 {oneLine(api::withLocalTimes(preview.approvalText))},
                 tr("You can restore the secret by undoing the deletion."));
    sendButton().setAccessibleDescription(m_warnings->text() + u'\n' + m_effect->text());
    m_hasShownPreview = true;
    makeRoom();
}

bool DeleteSecretDialog::refusesLocked()
{
    const FoundLock found = ownLockOf(m_draft);
    if (found && !*found && !m_isLockedOnServer)
        return false;
    refuse(found ? tr("This secret is locked, and agents do not delete locked secrets. Delete it "
                      "directly in the store.")
                 : found.error().message);
    return true;
}

void DeleteSecretDialog::refuse(const QString &why)
{
    // Focus the dialog. Otherwise, the focus moves to Cancel, where the next Space would dismiss
    // the error unread.
    if (isVisible())
        setFocus();
    hideForm();
    sendButton().hide();
    showProblem(why);
    fit();
}

void DeleteSecretDialog::send()
{
    if (refusesLocked())
        return;
    if (!m_hasShownPreview)
        return fetchPreview();
    m_draft.justification = reason();
    QObject *context = call().start();
    m_session.requests().submitDelete(
        m_draft, key().text(), context,
        withoutOrder(call().ending<api::AccessRequest>([this](const auto &response) {
            if (!response)
                return fail(response.error());
            accept();
            Q_EMIT submitted(*response);
        })));
}

void DeleteSecretDialog::reject()
{
    // Closing during the call would make the user believe that the secret won't be deleted.
    if (!asksToWait())
        RequestForm::reject();
}

} // namespace sb::console

#include "moc_delete_dialog.cpp"
