#include "console/widgets/notice_bar.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QToolButton>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds noticeTime(30);
/// How long a new notice may cover one that the user hasn't closed yet.
constexpr std::chrono::seconds interruptionTime(3);

} // namespace

NoticeBar::NoticeBar(QWidget *parent)
    : QFrame(parent), m_icon(new IconLabel(16, this)), m_text(new LineLabel(this)),
      m_action(new QPushButton(this))
{
    setObjectName(u"notice"_s);
    setProperty("role", u"notice"_s);
    applyRole(*m_text, TextRole::Body);
    // As wide as its text, or cut if there is less room.
    m_text->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    setTone(*m_action, u"link"_s);
    m_action->setAutoDefault(false);
    auto *closing = new QToolButton(this);
    closing->setObjectName(u"closeNotice"_s);
    closing->setIcon(icon(u"cancel"_s, Tone::Muted));
    closing->setAccessibleName(tr("Close"));
    closing->setToolTip(tr("Dismiss this notice"));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(spacing::three, 0, spacing::three, 0);
    row->setSpacing(spacing::one);
    row->addWidget(m_icon);
    row->addWidget(m_text, 1);
    row->addWidget(m_action);
    row->addStretch();
    row->addWidget(closing);
    setFixedHeight(std::max(spacing::three, fontMetrics().height() + spacing::one));
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    policy.setRetainSizeWhenHidden(true);
    setSizePolicy(policy);
    hide();
    connect(closing, &QToolButton::clicked, this, &NoticeBar::closeShown);
    connect(m_action, &QPushButton::clicked, this, [this] {
        const std::function<void()> run = shown().run;
        closeShown();
        run();
    });
    m_end.setSingleShot(true);
    connect(&m_end, &QTimer::timeout, this, &NoticeBar::removeLatest);
}

void NoticeBar::wrapText()
{
    m_text->setWordWrap(true);
    m_text->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    layout()->setContentsMargins(20, 10, 12, 10);
    setMinimumHeight(0);
    setMaximumHeight(QWIDGETSIZE_MAX);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

void NoticeBar::showNotice(const Notice &notice)
{
    m_end.stop();
    m_latest.reset();
    std::erase_if(m_unclosed, [&](const Notice &each) { return each.subject == notice.subject; });
    if (notice.stay == Notice::Stay::UntilClosed)
        m_unclosed.push_back(notice);
    else
        m_latest = notice;
    if (!m_unclosed.empty())
        m_end.start(interruptionTime);
    else if (notice.stay == Notice::Stay::AWhile)
        m_end.start(noticeTime);
    showNext();
}

void NoticeBar::remove(const QString &subject)
{
    std::erase_if(m_unclosed, [&](const Notice &each) { return each.subject == subject; });
    if (m_latest && m_latest->subject == subject)
        m_latest.reset();
    showNext();
}

void NoticeBar::removeLatest()
{
    m_latest.reset();
    showNext();
}

void NoticeBar::removeBrief()
{
    if (m_latest && m_latest->stay == Notice::Stay::AWhile)
        removeLatest();
}

Notice NoticeBar::shown() const
{
    return m_latest.value_or(m_unclosed.empty() ? Notice() : m_unclosed.back());
}

void NoticeBar::closeShown()
{
    if (m_latest)
        m_latest.reset();
    else if (!m_unclosed.empty())
        m_unclosed.pop_back();
    showNext();
}

void NoticeBar::showNext()
{
    const Notice notice = shown();
    const QString text = oneLine(notice.text);
    const bool isNew = text != m_text->text();
    m_text->setText(text);
    setVisible(!text.isEmpty());
    if (text.isEmpty())
        return;
    m_icon->showIcon(messageIcon(notice.tone), notice.tone);
    m_text->setToolTip(text.toHtmlEscaped());
    m_action->setText(notice.action);
    m_action->setAccessibleDescription(text);
    m_action->setVisible(!notice.action.isEmpty());
    setTone(*this, toneName(notice.tone));
    if (!isNew)
        return;
    // Make screen readers announce the notice without moving the focus.
    setAccessibleName(text);
    QAccessibleEvent alert(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

} // namespace sb::console

#include "moc_notice_bar.cpp"
