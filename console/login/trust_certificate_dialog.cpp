#include "console/login/trust_certificate_dialog.h"

#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

TrustCertificateDialog::TrustCertificateDialog(const ConnectionProfile &profile,
                                               const QSslCertificate &shown, QWidget *parent)
    : FormDialog(CertificateQuestion::titleFor(profile), tr("&Trust certificate"),
                 Enter::DoesNothing, parent)
{
    setObjectName(u"trustCertificateDialog"_s);
    auto *question = new CertificateQuestion(this);
    question->ask(profile, shown);
    column().addWidget(question);
    setTone(sendButton(), u"danger"_s);
    sendButton().setEnabled(false);
    connect(question, &CertificateQuestion::confirmedChanged, &sendButton(),
            &QPushButton::setEnabled);
}

void TrustCertificateDialog::send()
{
    accept();
}

} // namespace sb::console

#include "moc_trust_certificate_dialog.cpp"
