#include "console/login/security_key_offer.h"

#include "console/style/text_style.h"
#include "shared/contract/security_key_routes.h"

#include <QDesktopServices>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Extracts the security key page from the error's details. They are human-readable sentences, one
/// of which ends with the URL.
QUrl securityKeyPageIn(const core::Error &error)
{
    // Only accept http and https, because any other scheme could start a program on this machine.
    static const QRegularExpression address(
        u"https?://\\S+"_s +
        QRegularExpression::escape(QString::fromLatin1(contract::routes::securityKeyPage)));
    for (const core::ErrorDetail &detail : error.details) {
        if (const auto found = address.match(detail.detail); found.hasMatch())
            return QUrl(found.captured(), QUrl::StrictMode);
    }
    return {};
}

} // namespace

SecurityKeyOffer::SecurityKeyOffer(QWidget *parent)
    : QWidget(parent), m_text(new TextBlock(tr("Security key"), this))
{
    setObjectName(u"securityKey"_s);
    auto *button = new QPushButton(tr("Use security &key"), this);
    button->setObjectName(u"openKeyPage"_s);
    button->setToolTip(tr("Open this page in your browser"));
    button->setAutoDefault(false);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::half);
    column->addWidget(m_text);
    column->addWidget(button, 0, Qt::AlignLeft);
    connect(button, &QPushButton::clicked, this, &SecurityKeyOffer::open);
}

void SecurityKeyOffer::learn(const client::ApiError &error)
{
    if (error.error.code != core::ErrorCode::SecondFactorRequired)
        return;
    m_page = securityKeyPageIn(error.error);
    m_text->setSentence(
        tr("Your security key gives you a code at %1").arg(m_page.toDisplayString()));
}

void SecurityKeyOffer::open()
{
    if (QDesktopServices::openUrl(m_page))
        Q_EMIT opened();
    else
        m_text->setSentence(
            tr("Could not open a browser on this computer. Open this page on another device: %1")
                .arg(m_page.toDisplayString()));
}

} // namespace sb::console

#include "moc_security_key_offer.cpp"
