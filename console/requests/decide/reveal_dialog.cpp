#include "console/requests/decide/reveal_dialog.h"

#include "console/locks/plain_question.h"
#include "console/requests/request_words.h"
#include "console/session/error_text.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/widgets/busy_bar.h"
#include "console/widgets/first_size.h"
#include "console/widgets/reading_area.h"
#include "console/widgets/text_block.h"
#include "shared/api/access_text.h"
#include "shared/api/request_text.h"
#include "shared/lock/lock_file.h"
#include "shared/lock/order_request.h"

#include <algorithm>

#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QKeyEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// The heading alone could look like a locked secret.
Banner *makePlainNotice(const core::Result<OrderOfValues> &order, const api::AccessRequest &request,
                        QWidget *parent)
{
    auto *banner = new Banner(parent);
    const QString notice =
        order && !*order ? plainNotice(lock::shownLocationOf(request)) : QString();
    if (!notice.isEmpty())
        banner->show(Tone::Info, notice);
    return banner;
}

Banner *makeValueWarnings(const api::AccessRequest &request, QWidget *parent)
{
    auto *banner = new Banner(parent);
    banner->setObjectName(u"warnings"_s);
    // The details may still have the warnings from the time when the request waited.
    QStringList lines;
    for (const QLatin1StringView code : {"read_before_change"_L1, "changed_after_read"_L1}) {
        if (const qsizetype at = request.warnings.indexOf(code); at >= 0)
            lines.append(api::warningLines(request).at(at));
    }
    if (!lines.isEmpty())
        banner->show(Tone::Warning, lines.join(u' '));
    return banner;
}

} // namespace

RevealDialog::RevealDialog(Session &session, const api::AccessRequest &request, QWidget *parent)
    : PlainDialog(parent), m_session(session), m_request(request), m_problem(new Banner(this)),
      m_empty(makeLabel(TextRole::Muted, tr("There are no values."), this)),
      m_list(new QVBoxLayout), m_all(new QPushButton(icon(u"reveal"_s), tr("Reveal &all"), this))
{
    setObjectName(u"revealDialog"_s);
    setWindowTitle(tr("Reveal values"));
    m_problem->setObjectName(u"problem"_s);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(spacing::three, spacing::two, spacing::three, spacing::two);
    column->setSpacing(spacing::one);
    auto *heading = new TextBlock(tr("Secret"), this);
    heading->setFont(fontOf(TextRole::Heading));
    heading->setIsName(true);
    heading->show(m_order && *m_order
                      ? tr("%1 (Locked)").arg(lock::placeText((*m_order)->order.secret))
                      : locationText(request));
    column->addWidget(heading);
    column->addWidget(makePlainNotice(m_order, request, this));
    column->addWidget(makeValueWarnings(request, this));
    QLabel *hint = makeLabel(TextRole::Muted,
                             tr("You can reveal each value once. The server deletes it then. "
                                "Closing this window wipes all values from this computer."),
                             this);
    if (request.accessSeconds && !request.accessEndsAt)
        hint->setText(hint->text() + u' ' +
                      tr("The first reveal starts your access for %1.")
                          .arg(api::accessLengthText(*request.accessSeconds)));
    hint->setWordWrap(true);
    column->addWidget(hint);
    auto *busy = new BusyBar(this);
    column->addWidget(busy);
    column->addWidget(m_problem);
    auto *content = new QWidget;
    content->setLayout(m_list);
    m_list->setContentsMargins(0, 0, spacing::one, 0);
    m_list->setSpacing(spacing::two);
    m_list->addWidget(m_empty);
    m_list->addStretch(1);
    m_empty->hide();
    column->addWidget(new ReadingArea(tr("Values"), content, this), 1);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    QPushButton *close = buttons->button(QDialogButtonBox::Close);
    close->setAutoDefault(false);
    close->setText(tr("Close"));
    close->setToolTip(tr("Wipes the revealed values. Esc hides them first."));
    m_all->setObjectName(u"revealAll"_s);
    m_all->setToolTip(tr("Shows every value and deletes it from the server"));
    m_all->setAutoDefault(false);
    m_all->hide();
    auto *bottom = new QHBoxLayout;
    bottom->addWidget(m_all);
    bottom->addWidget(buttons, 1);
    column->addLayout(bottom);
    connect(m_all, &QPushButton::clicked, this, [this] {
        m_isRevealingAll = true;
        // The button disappears and would pass the focus on.
        setFocus();
        revealNext();
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_problem, &Banner::actionTriggered, this, [this] { done(Rejected); });
    connect(&m_session, &Session::stateChanged, this, [this](Session::State state) {
        // A list call that was cancelled for the login is repeated.
        if (state == Session::State::SignedIn)
            list();
    });
    connect(&m_listCall, &client::CallSlot::slowChanged, busy, &BusyBar::setBusy);
    resize(usualWidth(), 240);
    list();
}

RevealDialog::~RevealDialog() = default;

bool RevealDialog::event(QEvent *event)
{
    const bool isHandled = PlainDialog::event(event);
    // Grows with its values, and never shrinks under the mouse.
    if (event->type() == QEvent::LayoutRequest && isVisible()) {
        const int needed = layout()->totalHeightForWidth(width());
        if (needed > height())
            resize(sizeOnScreen(*this, {width(), needed}));
    }
    return isHandled;
}

void RevealDialog::keyPressEvent(QKeyEvent *event)
{
    if (!event->matches(QKeySequence::Cancel))
        return PlainDialog::keyPressEvent(event);
    if (event->isAutoRepeat())
        return;
    if (std::none_of(m_values.begin(), m_values.end(), std::mem_fn(&RevealedValue::isShown)))
        return reject();
    m_isRevealingAll = false;
    for (RevealedValue *value : m_values)
        value->conceal();
}

QString RevealDialog::problem() const
{
    return m_problem->isHidden() ? QString() : m_problem->text();
}

void RevealDialog::list()
{
    if (!m_order)
        return m_problem->show(Tone::Bad, m_order.error().message);
    m_session.requests().wraps(m_request.id, m_listCall, [this](auto answer) {
        if (answer)
            showValues(answer->items);
        // Cancelled for a login. The values are listed again after
        // it.
        else if (answer.error().kind != client::ApiError::Kind::Cancelled)
            m_problem->show(Tone::Bad, problemText(answer.error()));
    });
}

void RevealDialog::showValues(const std::vector<api::WrapInfo> &wraps)
{
    const bool isFirst = m_values.empty();
    for (const api::WrapInfo &wrap : wraps) {
        const auto known =
            std::find_if(m_values.begin(), m_values.end(),
                         [&](const RevealedValue *each) { return each->id() == wrap.id; });
        if (known == m_values.end())
            add(wrap);
        else
            (*known)->update(wrap);
    }
    m_empty->setVisible(m_values.empty());
    const auto next = std::find_if(m_values.begin(), m_values.end(),
                                   [](const RevealedValue *each) { return each->isAvailable(); });
    if (isFirst && next != m_values.end()) {
        // The layout would show it later, and a hidden widget loses the focus.
        (*next)->show();
        (*next)->setFocus();
    }
    revealNext();
}

void RevealDialog::revealNext()
{
    const auto isLeft = [](const RevealedValue *each) { return each->isAvailable(); };
    const auto next = std::find_if(m_values.begin(), m_values.end(), isLeft);
    if (next == m_values.end())
        m_isRevealingAll = false;
    m_all->setVisible(!m_isRevealingAll &&
                      std::count_if(m_values.begin(), m_values.end(), isLeft) > 1);
    if (m_isRevealingAll)
        (*next)->reveal();
    forgetKeyIfDone();
}

void RevealDialog::forgetKeyIfDone()
{
    const auto isToCome = [](const RevealedValue *each) {
        return each->isAvailable() || each->isLoading();
    };
    if (m_values.empty() || std::ranges::any_of(m_values, isToCome))
        return;
    if (const auto forgotten = forgetKeyOfValues(m_request.id, *m_order); !forgotten)
        m_problem->show(Tone::Bad, forgotten.error().message);
}

void RevealDialog::add(const api::WrapInfo &wrap)
{
    auto *value = new RevealedValue(m_session, m_request.id, wrap, *m_order, this);
    // Above the stretch.
    m_list->insertWidget(m_list->count() - 1, value);
    m_values.push_back(value);
    connect(value, &RevealedValue::revealStarted, m_problem, &Banner::hide);
    connect(value, &RevealedValue::kept, this, [this] {
        // The question before closing is out of date. An error stays.
        if (m_problem->property("tone") == toneName(Tone::Warning))
            m_problem->hide();
    });
    connect(value, &RevealedValue::revealed, m_problem, &Banner::hide);
    connect(value, &RevealedValue::revealed, this, &RevealDialog::revealNext);
    connect(value, &RevealedValue::failed, this, [this](const QString &problem) {
        m_isRevealingAll = false;
        m_problem->show(Tone::Bad, problem);
        list();
    });
    connect(value, &RevealedValue::forgotten, this, [this] {
        m_isRevealingAll = false;
        m_problem->show(Tone::Info, tr("The console was locked. All revealed values were wiped."));
    });
}

bool RevealDialog::asksFirst()
{
    if (std::any_of(m_values.begin(), m_values.end(), std::mem_fn(&RevealedValue::isLoading))) {
        m_problem->show(Tone::Warning,
                        tr("A value is on its way, and the server no longer has it. Wait for it."),
                        tr("&Discard all values"));
        return true;
    }
    QStringList lost;
    for (const RevealedValue *value : m_values) {
        if (value->isUntouched())
            lost.append(value->name());
    }
    if (lost.isEmpty())
        return false;
    m_problem->show(
        Tone::Warning,
        lost.size() == 1
            ? tr("You have not copied or saved “%1”. You cannot reveal it again.")
                  .arg(oneLine(lost.front().left(80)))
            : tr("You have not copied or saved %1 values. You cannot reveal them again.")
                  .arg(lost.size()),
        tr("&Discard all values"));
    return true;
}

void RevealDialog::reject()
{
    // No further value leaves the server while the user decides.
    m_isRevealingAll = false;
    if (!asksFirst())
        QDialog::reject();
}

void RevealDialog::done(int result)
{
    m_isRevealingAll = false;
    for (RevealedValue *value : m_values)
        value->wipe();
    QDialog::done(result);
}

} // namespace sb::console

#include "moc_reveal_dialog.cpp"
