// A dialog for requesting the deletion of a secret with all its keys.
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

    /// Does nothing while the request is being sent.
    void reject() override;

Q_SIGNALS:
    void submitted(const sb::api::AccessRequest &request);

protected:
    void send() override;

private:
    void fetchPreview();
    void showPreview(const api::RequestPreview &preview);
    /// If this machine's lock files or the server say that the secret is locked, shows an error and
    /// returns true.
    [[nodiscard]] bool refusesLocked();
    void refuse(const QString &why);

    Session &m_session;
    client::RequestDraft m_draft;
    Banner *m_warnings;
    Banner *m_effect;
    client::CallSlot m_preview{this};
    bool m_isLockedOnServer;
    /// The request isn't sent until the preview has been shown. If no approval is needed, the
    /// preview's warnings are the only safeguard.
    bool m_hasShownPreview = false;
};

} // namespace sb::console
