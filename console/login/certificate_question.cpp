#include "console/login/certificate_question.h"

#include "console/style/text_style.h"
#include "shared/client/http_client.h"

#include <QLocale>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns the fingerprint as openssl and browsers show it, in two equal lines.
QString formattedFingerprint(const QString &fingerprint)
{
    QString text;
    for (qsizetype at = 0; at < fingerprint.size(); at += 2) {
        if (at > 0)
            text += at == fingerprint.size() / 2 ? u":\n"_s : u":"_s;
        text += fingerprint.mid(at, 2).toUpper();
    }
    return text;
}

QString dayOf(const QDateTime &time)
{
    return QLocale().toString(time.toLocalTime().date(), QLocale::ShortFormat);
}

} // namespace

CertificateQuestion::CertificateQuestion(QWidget *parent)
    : QWidget(parent), m_warning(new Banner(this)), m_facts(new FactList(this)),
      m_compared(new QCheckBox(tr("My administrator has &confirmed this fingerprint"), this))
{
    m_compared->setObjectName(u"compared"_s);
    m_compared->setToolTip(
        tr("You must confirm this before the console will trust the certificate"));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::two);
    column->addWidget(m_warning);
    column->addWidget(m_facts);
    column->addWidget(m_compared);
    connect(m_compared, &QCheckBox::toggled, this, &CertificateQuestion::confirmedChanged);
}

QString CertificateQuestion::titleFor(const ConnectionProfile &profile)
{
    return profile.pinnedCertificate.isEmpty() ? tr("Trust this certificate?")
                                               : tr("The certificate has changed");
}

void CertificateQuestion::ask(const ConnectionProfile &profile, const QSslCertificate &shown)
{
    m_warning->showMessage(
        Tone::Bad,
        profile.pinnedCertificate.isEmpty()
            ? tr("This server's certificate is not signed by a trusted authority. Someone may be "
                 "intercepting the connection. Nothing has been sent. Ask your administrator for "
                 "the SHA-256 fingerprint.")
            : tr("This is not the certificate you trusted earlier. Either it was renewed, or "
                 "someone is intercepting the connection. Nothing has been sent. Ask your "
                 "administrator for the new SHA-256 fingerprint."));
    m_facts->setFacts({
        {tr("Server"), profile.server.toDisplayString()},
        {tr("Trusted"), formattedFingerprint(profile.pinnedCertificate), true},
        {profile.pinnedCertificate.isEmpty() ? tr("Fingerprint") : tr("Received"),
         formattedFingerprint(QString::fromLatin1(client::fingerprintOf(shown))), true},
        {tr("Issued to"), shown.subjectInfo(QSslCertificate::CommonName).join(u", "_s)},
        {tr("Issued by"), shown.issuerInfo(QSslCertificate::CommonName).join(u", "_s)},
        {tr("Valid"), tr("%1 to %2").arg(dayOf(shown.effectiveDate()), dayOf(shown.expiryDate()))},
    });
    m_compared->setChecked(false);
}

} // namespace sb::console

#include "moc_certificate_question.cpp"
