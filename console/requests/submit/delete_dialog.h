// Requests to delete a secret with all its keys.
#pragma once

#include "console/requests/submit/request_form.h"

namespace sb::console {

class DeleteSecretDialog final : public RequestForm
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog. `target` is a request for `secret`, without keys.
    DeleteSecretDialog(Session &session, const api::SecretDetails &secret,
                       const api::AccessRequest &target, QWidget *parent = nullptr);

    /// Does nothing while the request is on its way.
    void reject() override;

Q_SIGNALS:
    void submitted(const sb::api::AccessRequest &request);

protected:
    void send() override;

private:
    void fetchPreview();
    void showPreview(const api::RequestPreview &preview);
    /// Says so if the secret is locked, by this machine's files or by the server's word.
    [[nodiscard]] bool refusesLocked();
    void refuse(const QString &why);

    Session &m_session;
    client::RequestDraft m_draft;
    Banner *m_warnings;
    Banner *m_effect;
    client::CallSlot m_preview{this};
    bool m_isLockedOnServer;
    /// Where a change needs no approval, the warnings of this form are the only check.
    bool m_hasShownPreview = false;
};

} // namespace sb::console
