// Shown when the server presents an untrusted certificate during a session. The certificate is
// trusted only after an explicit confirmation.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/login/certificate_question.h"

namespace sb::console {

class TrustCertificateDialog final : public FormDialog
{
    Q_OBJECT

public:
    TrustCertificateDialog(const ConnectionProfile &profile, const QSslCertificate &shown,
                           QWidget *parent = nullptr);

protected:
    void send() override;
};

} // namespace sb::console
