#include "shared/client/certificate_fault.h"

#include "shared/core/wording.h"

#include <algorithm>

#include <QDateTime>
#include <QSslCertificate>
#include <QStringList>

namespace sb::client {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxNameLength = 100;
constexpr qsizetype maxNames = 5;

QString shortened(const QString &name)
{
    QString shown;
    for (const QChar &letter : name.left(maxNameLength)) {
        if (letter.isPrint())
            shown += letter;
    }
    return shown;
}

QString namesOf(const QSslCertificate &certificate)
{
    QStringList names;
    const auto alternatives = certificate.subjectAlternativeNames();
    for (const QString &name : alternatives)
        names.append(shortened(name));
    if (names.isEmpty())
        names.append(shortened(certificate.subjectDisplayName()));
    if (names.size() > maxNames)
        names = names.first(maxNames) << u"…"_s;
    return names.join(u", "_s);
}

/// If `error` is about an expired or not yet valid certificate in the chain, describes it.
/// Otherwise returns an empty string.
QString validateTime(const QSslCertificate &shown, const QSslError &error)
{
    const bool isOver = error.error() == QSslError::CertificateExpired;
    if (!isOver && error.error() != QSslError::CertificateNotYetValid)
        return {};
    const bool isIssuers = !error.certificate().isNull() && error.certificate() != shown;
    const QSslCertificate &faulty = isIssuers ? error.certificate() : shown;
    const QString whose = isIssuers ? u"depends on the certificate for %1, which "_s.arg(
                                          core::quoted(shortened(faulty.subjectDisplayName())))
                                    : QString();
    return whose + (isOver ? u"expired at "_s + faulty.expiryDate().toUTC().toString(Qt::ISODate)
                           : u"is not valid until %1. Check this machine's clock"_s.arg(
                                 faulty.effectiveDate().toUTC().toString(Qt::ISODate)));
}

} // namespace

QString certificateFault(const QSslCertificate &shown, const QList<QSslError> &errors,
                         const TlsSettingNames &settings)
{
    const auto has = [&errors](QSslError::SslError wanted) {
        return std::ranges::contains(errors, wanted, &QSslError::error);
    };
    for (const QSslError &error : errors) {
        if (const QString fault = validateTime(shown, error); !fault.isEmpty())
            return fault;
    }
    const bool isForAnother = has(QSslError::HostNameMismatch);
    QStringList faults;
    if (errors.size() > (isForAnother ? 1 : 0)) {
        // Compare the names too, because on Windows, Qt reports every certificate as self-signed.
        const bool isOwnIssuer = shown.issuerDisplayName() == shown.subjectDisplayName();
        QString fault = shown.isSelfSigned() && isOwnIssuer
                            ? u"is self-signed and not trusted"_s
                            : u"was issued by %1, which is not trusted"_s.arg(
                                  core::quoted(shortened(shown.issuerDisplayName())));
        if (!settings.authorities.isEmpty())
            fault += u". Provide the issuer's certificate with "_s + settings.authorities;
        faults.append(fault);
    }
    if (isForAnother) {
        QString fault =
            u"was issued for %1. Use that name in the server address"_s.arg(namesOf(shown));
        if (!settings.serverName.isEmpty())
            fault += u", or set "_s + settings.serverName;
        faults.append(fault);
    }
    return faults.join(u". It "_s);
}

} // namespace sb::client
