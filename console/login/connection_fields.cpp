#include "console/login/connection_fields.h"

#include "console/style/icon.h"
#include "console/style/tr.h"
#include "shared/client/http_client.h"

#include <QAction>
#include <QFileDialog>
#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<FieldFault> faultAt(const QString &pointer, const QString &text)
{
    return std::unexpected(FieldFault{pointer, text});
}

void chooseFileFor(QLineEdit *field)
{
    auto *dialog = new QFileDialog(field->window(), tr("Choose a certificate file"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({tr("Certificates (*.pem *.crt *.cer)"), tr("All files (*)")});
    QObject::connect(dialog, &QFileDialog::fileSelected, field, &QLineEdit::setText);
    dialog->open();
}

} // namespace

ConnectionFields::ConnectionFields(QWidget *parent)
    : address(new QLineEdit(parent)),
      plainHttp(new QCheckBox(tr("Allow &unencrypted HTTP"), parent)), name(new QLineEdit(parent)),
      environment(new QComboBox(parent)), caFile(new QLineEdit(parent)), pin(new QLineEdit(parent))
{
    address->setObjectName(u"server"_s);
    address->setPlaceholderText(u"broker.example.org"_s);
    address->setToolTip(tr("Host name, plus a port or path if needed"));
    plainHttp->setObjectName(u"plainHttp"_s);
    plainHttp->setToolTip(tr("Others on the network will be able to read passwords and values"));
    name->setObjectName(u"name"_s);
    name->setPlaceholderText(tr("Optional, such as Shop"));
    name->setToolTip(tr("Shown instead of the server address"));
    environment->setObjectName(u"environment"_s);
    environment->addItem(tr("Production"), static_cast<int>(EnvironmentKind::Production));
    environment->addItem(tr("Staging"), static_cast<int>(EnvironmentKind::Staging));
    environment->addItem(tr("Development"), static_cast<int>(EnvironmentKind::Development));
    environment->addItem(tr("Other"), static_cast<int>(EnvironmentKind::Other));
    caFile->setObjectName(u"caFile"_s);
    caFile->setPlaceholderText(tr("PEM file"));
    pin->setObjectName(u"pin"_s);
    pin->setPlaceholderText(tr("SHA-256 fingerprint"));
    QAction *choose = caFile->addAction(icon(u"file"_s, Tone::Muted), QLineEdit::TrailingPosition);
    choose->setText(tr("Choose a file…"));
    choose->setToolTip(choose->text());
    QObject::connect(choose, &QAction::triggered, caFile,
                     [field = caFile] { chooseFileFor(field); });
    fill({});
}

void ConnectionFields::fill(const ConnectionProfile &profile)
{
    address->setText(profile.server.toString());
    plainHttp->setChecked(profile.allowsPlainHttp);
    name->setText(profile.name);
    environment->setCurrentIndex(environment->findData(static_cast<int>(profile.environment)));
    caFile->setText(profile.caFile);
    pin->setText(profile.pinnedCertificate);
}

bool ConnectionFields::hasScheme() const
{
    return address->text().contains(u"://"_s);
}

bool ConnectionFields::isInTheClear() const
{
    const auto server = serverFrom(address->text());
    return server && server->scheme() == "http"_L1 && !client::isThisMachine(server->host());
}

std::expected<ConnectionProfile, FieldFault>
ConnectionFields::read(const ConnectionProfile &base) const
{
    static const QRegularExpression fingerprint(u"^[0-9a-f]{64}$"_s);
    const auto server = serverFrom(address->text());
    if (!server)
        return faultAt(u"/server"_s, server.error().message);
    if (isInTheClear() && !plainHttp->isChecked())
        return faultAt(u"/plain_http"_s,
                       tr("Others on the network could read your password. Use https, "
                          "or allow unencrypted HTTP."));
    const QString certificates = caFile->text().trimmed();
    if (!certificates.isEmpty()) {
        if (const auto known = client::caCertificatesFrom(certificates); !known)
            return faultAt(u"/ca_file"_s,
                           tr("Cannot use this file: %1").arg(known.error().message));
    }
    const QString pinned = pin->text().toLower().remove(u':').remove(u' ');
    if (!pinned.isEmpty() && !fingerprint.match(pinned).hasMatch())
        return faultAt(u"/pin"_s, tr("Enter a SHA-256 fingerprint (64 hexadecimal digits)."));
    if (!pinned.isEmpty() && server->scheme() != "https"_L1)
        return faultAt(u"/pin"_s, tr("Certificates only apply to https servers."));
    ConnectionProfile profile = base;
    profile.server = *server;
    profile.allowsPlainHttp = isInTheClear();
    profile.name = name->text().trimmed();
    profile.environment = static_cast<EnvironmentKind>(environment->currentData().toInt());
    profile.caFile = certificates;
    profile.pinnedCertificate = pinned;
    return profile;
}

} // namespace sb::console
