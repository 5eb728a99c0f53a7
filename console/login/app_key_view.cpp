#include "console/login/app_key_view.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/widgets/secret_clipboard.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// The size of one QR module in logical pixels. It's a whole number of device pixels at 100%, 125%,
/// 150%, 175% and 200%.
constexpr int moduleSize = 4;

/// Returns the key in groups of four characters, which are easier to type, in two lines.
core::SecretBytes groupedKey(const core::SecretBytes &key)
{
    constexpr std::size_t groupSize = 4;
    const std::size_t perLine = (key.size() / 2 + groupSize - 1) / groupSize * groupSize;
    QByteArray text;
    text.reserve(static_cast<qsizetype>(key.size() * 2));
    for (std::size_t at = 0; at < key.size(); ++at) {
        if (at > 0 && at % groupSize == 0)
            text += at == perLine ? '\n' : ' ';
        text += key.view()[at];
    }
    return core::SecretBytes::takeFrom(text);
}

} // namespace

QrView::QrView(QWidget *parent) : QWidget(parent)
{
    setObjectName(u"qrCode"_s);
    setAccessibleName(tr("QR code"));
    setAccessibleDescription(tr("Scan this QR code with your phone's camera. The key next to it "
                                "contains the same information."));
}

void QrView::setCode(std::optional<qr::QrCode> code)
{
    m_code = std::move(code);
    setVisible(m_code.has_value());
    const int modules = m_code ? m_code->size + 2 * qr::quietZone : 0;
    setFixedSize(modules * moduleSize, modules * moduleSize);
    update();
}

void QrView::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), Qt::white);
    for (int row = 0; m_code && row < m_code->size; ++row) {
        for (int column = 0; column < m_code->size; ++column) {
            if (m_code->isDark(row, column))
                painter.fillRect((column + qr::quietZone) * moduleSize,
                                 (row + qr::quietZone) * moduleSize, moduleSize, moduleSize,
                                 Qt::black);
        }
    }
}

AppKeyView::AppKeyView(QWidget *parent)
    : QWidget(parent), m_qr(new QrView(this)), m_text(new SecretLines(this)),
      m_note(makeLabel(TextRole::Muted, {}, this))
{
    setObjectName(u"appKey"_s);
    m_text->setAccessibleName(tr("Authenticator app key"));
    auto *copy = new QPushButton(icon(u"copy"_s), tr("Copy &key"), this);
    copy->setObjectName(u"copyKey"_s);
    copy->setAutoDefault(false);
    copy->setToolTip(tr("Copy the key to use in an app on this computer. The clipboard will be "
                        "cleared shortly afterwards."));
    m_note->setObjectName(u"copyNote"_s);
    m_note->setWordWrap(true);
    QLabel *hint = makeLabel(TextRole::Muted,
                             tr("If you cannot scan the code, enter this key in your app:"), this);
    hint->setWordWrap(true);
    auto *beside = new QVBoxLayout;
    beside->setSpacing(spacing::one);
    beside->addStretch(1);
    beside->addWidget(hint);
    beside->addWidget(m_text);
    beside->addWidget(copy, 0, Qt::AlignLeft);
    beside->addWidget(m_note);
    beside->addStretch(1);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing::two);
    row->addWidget(m_qr);
    row->addLayout(beside, 1);
    SecretClipboard &clipboard = SecretClipboard::ofProgram();
    connect(copy, &QPushButton::clicked, this, [this, &clipboard] {
        clipboard.copy(m_key);
        const auto time = std::chrono::duration_cast<std::chrono::seconds>(clipboard.keepFor());
        m_note->setText(tr("Copied. The clipboard will be cleared in %1 s.").arg(time.count()));
    });
    connect(&clipboard, &SecretClipboard::cleared, this, [this] {
        if (!m_note->text().isEmpty())
            m_note->setText(tr("Clipboard cleared."));
    });
}

void AppKeyView::setKey(core::SecretBytes key, const core::SecretBytes &url)
{
    QByteArray text = core::viewOf(url).toByteArray();
    m_qr->setCode(qr::qrCodeOf(text));
    core::wipe(text);
    m_text->setValue(groupedKey(key));
    m_text->setShown(true);
    m_key = std::move(key);
}

void AppKeyView::wipe()
{
    m_key.clear();
    m_text->wipe();
    m_note->clear();
    m_qr->setCode({});
}

void AppKeyView::forget()
{
    if (m_key.isEmpty())
        return;
    wipe();
    Q_EMIT forgotten();
}

} // namespace sb::console

#include "moc_app_key_view.cpp"
