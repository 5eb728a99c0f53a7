#include "console/widgets/secret_clipboard.h"

#include "console/widgets/clipboard_access.h"

#include <algorithm>

#include <QClipboard>
#include <QCryptographicHash>
#include <QGuiApplication>
#include <QMimeData>
#include <QPointer>
#include <QStringDecoder>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds clearAgainAfter(1);

QByteArray fingerprintOf(QByteArrayView utf8)
{
    return QCryptographicHash::hash(utf8, QCryptographicHash::Sha256);
}

/// Adds the formats that password managers use to mark secrets for clipboard managers on KDE,
/// Windows and macOS.
void addHints(QMimeData &data)
{
    data.setData(u"x-kde-passwordManagerHint"_s, "secret"_ba);
    data.setData(u"ExcludeClipboardContentFromMonitorProcessing"_s, "1"_ba);
    data.setData(u"CanIncludeInClipboardHistory"_s, QByteArray(4, '\0'));
    data.setData(u"application/x-nspasteboard-concealed-type"_s, "secret"_ba);
}

} // namespace

SecretClipboard::SecretClipboard(std::chrono::milliseconds keepFor, QObject *parent)
    : QObject(parent), m_keepFor(keepFor)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &SecretClipboard::clearNow);
}

SecretClipboard::~SecretClipboard()
{
    // The clipboard is no longer accessible while the application closes.
    if (!QCoreApplication::closingDown())
        clearNow();
}

SecretClipboard &SecretClipboard::ofProgram()
{
    static QPointer<SecretClipboard> only;
    if (!only) {
        only = new SecretClipboard;
        only->setParent(QCoreApplication::instance());
        connect(QCoreApplication::instance(), &QCoreApplication::aboutToQuit, only,
                &SecretClipboard::clearNow);
    }
    return *only;
}

void SecretClipboard::copy(const core::SecretBytes &text, std::chrono::milliseconds atLeast)
{
    const std::string_view bytes = text.view();
    const QByteArrayView utf8(bytes.data(), static_cast<qsizetype>(bytes.size()));
    auto *data = new QMimeData;
    // Keeps a byte order mark, which belongs to the value. The clipboard needs its own copy, which
    // is destroyed with the clipboard entry.
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::ConvertInitialBom);
    data->setText(decoder(utf8));
    addHints(*data);
    QGuiApplication::clipboard()->setMimeData(data);
    m_fingerprint = fingerprintOf(utf8);
    m_timer.start(std::max(m_keepFor, atLeast));
}

std::chrono::seconds SecretClipboard::timeLeft() const
{
    // A coarse timer may run a little longer than its interval.
    return std::chrono::ceil<std::chrono::seconds>(
        std::min(m_timer.remainingTimeAsDuration(), m_timer.intervalAsDuration()));
}

void SecretClipboard::clearNow()
{
    m_timer.stop();
    if (m_fingerprint.isEmpty())
        return;
    if (!isClipboardAccessible())
        return m_timer.start(clearAgainAfter);
    QByteArray there = QGuiApplication::clipboard()->text().toUtf8();
    const bool isOurs = fingerprintOf(there) == m_fingerprint;
    core::wipe(there);
    if (isOurs && !clearClipboard())
        return m_timer.start(clearAgainAfter);
    m_fingerprint.clear();
    if (isOurs)
        Q_EMIT cleared();
}

} // namespace sb::console

#include "moc_secret_clipboard.cpp"
