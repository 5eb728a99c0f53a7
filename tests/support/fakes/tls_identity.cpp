#include "tests/support/fakes/tls_identity.h"

#include "tests/support/deadline.h"

#include <QFile>
#include <QHostAddress>
#include <QProcess>
#include <QSslCertificate>
#include <QSslKey>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

QByteArray opensslFile(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("openssl wrote no %s", qPrintable(path));
    return file.readAll();
}

} // namespace

TlsIdentity makeTlsIdentity(const QString &host)
{
    // Python compares an address only with names of the type IP.
    const QString address = QHostAddress(host).isNull() ? QString() : u",IP:"_s + host;
    const QTemporaryDir folder;
    const QString key = folder.filePath(u"key.pem"_s);
    const QString certificate = folder.filePath(u"certificate.pem"_s);
    const QStringList arguments{u"req"_s,
                                u"-x509"_s,
                                u"-newkey"_s,
                                u"ec"_s,
                                u"-pkeyopt"_s,
                                u"ec_paramgen_curve:prime256v1"_s,
                                u"-nodes"_s,
                                u"-days"_s,
                                u"2"_s,
                                u"-subj"_s,
                                u"/CN="_s + host,
                                u"-addext"_s,
                                u"subjectAltName=DNS:"_s + host + address,
                                u"-keyout"_s,
                                key,
                                u"-out"_s,
                                certificate};
    QProcess openssl;
    openssl.start(u"openssl"_s, arguments);
    if (!openssl.waitForFinished(deadlineMs) || openssl.exitCode() != 0)
        qFatal("openssl made no certificate");
    TlsIdentity made{.configuration = QSslConfiguration::defaultConfiguration(),
                     .certificatePem = opensslFile(certificate)};
    made.configuration.setLocalCertificate(QSslCertificate(made.certificatePem));
    made.configuration.setPrivateKey(QSslKey(opensslFile(key), QSsl::Ec));
    return made;
}

} // namespace sb::test
