#include "console/forms/once_dialog.h"

#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/widgets/secret_clipboard.h"

#include <algorithm>

#include <QKeyEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

OnceDialog::OnceDialog(Session &session, const QString &title, const QString &sendText,
                       QWidget *parent)
    : FormDialog(title, sendText, Enter::Sends, parent), m_session(session),
      m_result(new QWidget(this)), m_card(new QFrame(m_result)), m_steps(new QVBoxLayout),
      m_tools(new QVBoxLayout(m_result)), m_status(new LineLabel(this))
{
    m_card->setProperty("role", u"card"_s);
    m_card->hide();
    auto *lines = new QVBoxLayout(m_card);
    lines->setContentsMargins(0, 0, 0, 0);
    lines->setSpacing(0);
    m_steps->setSpacing(0);
    m_tools->setContentsMargins(0, spacing::half, 0, 0);
    m_tools->setSpacing(spacing::one);
    m_tools->addWidget(m_card);
    m_tools->addLayout(m_steps);
    m_result->hide();
    column().addWidget(m_result);
    applyRole(*m_status, TextRole::Muted);
    m_status->setObjectName(u"status"_s);
    m_status->hide();
    addToFooter(*m_status);
}

void OnceDialog::addTool(QWidget *tool)
{
    m_tools->addWidget(tool, 0,
                       qobject_cast<QPushButton *>(tool) ? Qt::AlignLeft : Qt::Alignment());
}

void OnceDialog::showResult(const Texts &texts)
{
    m_isShowing = true;
    m_afterLock = texts.afterLock;
    clearProblem();
    setFocus();
    hideForm();
    setHeading(texts.heading);
    setSubheading(texts.subheading);
    m_result->show();
    m_status->show();
    sendButton().hide();
    buttons().setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    QPushButton *finish = buttons().button(QDialogButtonBox::Cancel);
    finish->setObjectName(u"done"_s);
    finish->setText(tr("Done"));
    finish->setToolTip(tr("Close this window and erase its contents"));
    setTone(*finish, u"primary"_s);
    connect(&problemNote(), &Banner::actionTriggered, this, [this] { done(Rejected); });
    auto *clock = new QTimer(this);
    clock->callOnTimeout(this, &OnceDialog::showStatus);
    clock->start(std::chrono::seconds(1));
    // Only resize a window that already exists. A dialog that starts with its result is sized when
    // it opens.
    if (window()->windowHandle())
        fit();
}

SecretReveal &OnceDialog::addItem(OnceItem item, core::SecretBytes secret)
{
    if (item.isStep())
        item.badge.number = QString::number(m_rows.size() + 1);
    auto *row = new SecretReveal(std::move(item), this);
    if (!secret.isEmpty())
        row->setValue(std::move(secret));
    addItem(*row);
    if (m_rows.size() == 1)
        row->findChild<QPushButton *>(u"copy"_s)->setFocus();
    connect(row, &SecretReveal::forgotten, m_result, &QWidget::hide);
    if (m_session.state() == Session::State::Locked)
        row->forget();
    showStatus();
    return *row;
}

void OnceDialog::addItem(SecretReveal &row)
{
    if (row.item().isStep()) {
        m_steps->addWidget(&row);
    } else {
        row.setProperty("role", u"line"_s);
        setTone(row, m_rows.empty() ? u"first"_s : u"next"_s);
        m_card->layout()->addWidget(&row);
        m_card->show();
    }
    // Show the row right away. The layout would only do so later, and a hidden widget loses the
    // focus.
    row.show();
    m_rows.push_back(&row);
    connect(&row, &SecretReveal::roomWanted, this, &OnceDialog::makeRoom);
    connect(&row, &SecretReveal::copyWanted, this, [this] {
        m_hasCopied = true;
        // Cancel pending copies, so that a value that arrives late doesn't replace this one on the
        // clipboard.
        for (SecretReveal *each : m_rows)
            each->cancel(SecretReveal::Use::Copy);
    });
    connect(&row, &SecretReveal::kept, this, [this] {
        // The warning about closing is out of date, so hide it. Errors stay visible.
        if (problemNote().property("tone") == toneName(Tone::Warning))
            problemNote().hide();
        showStatus();
    });
    connect(&row, &SecretReveal::forgotten, this,
            [this] { showProblem(tr("The console was locked. %1").arg(m_afterLock)); });
}

void OnceDialog::showStatus()
{
    const std::chrono::seconds left = SecretClipboard::ofProgram().timeLeft();
    // Only show the countdown after a copy from this dialog. A countdown from an earlier copy would
    // wrongly suggest that this secret is on the clipboard.
    const QString clipboard =
        left.count() > 0 && m_hasCopied
            ? tr("The clipboard will be cleared in %1.").arg(remainingText(left))
            : QString();
    m_status->setText(u"%1 %2"_s.arg(clipboard, status()).trimmed());
}

QStringList OnceDialog::untouched() const
{
    QStringList names;
    for (const SecretReveal *row : m_rows) {
        if (row->isUntouched())
            names.append(row->item().name);
    }
    return names;
}

void OnceDialog::askBeforeClosing(const QString &reason)
{
    problemNote().showMessage(Tone::Warning, reason,
                              isWindow() ? tr("Close an&yway") : tr("Continue an&yway"));
    makeRoom();
}

void OnceDialog::keyPressEvent(QKeyEvent *event)
{
    if (!m_isShowing || !event->matches(QKeySequence::Cancel))
        return FormDialog::keyPressEvent(event);
    if (event->isAutoRepeat())
        return;
    const bool wasShown =
        std::ranges::any_of(m_rows, [](SecretReveal *row) { return row->lines().isShown(); });
    for (SecretReveal *row : m_rows) {
        row->cancel(SecretReveal::Use::Show);
        row->conceal();
    }
    if (!wasShown)
        reject();
}

void OnceDialog::reject()
{
    // The secret is shown only once. Closing now would lose it.
    if (call().isRunning())
        return showProblem(tr("Still waiting for the server to respond."));
    const QStringList lost = untouched();
    if (lost.isEmpty())
        return FormDialog::reject();
    const QString more = lost.size() > 1 ? tr(" and %1 more").arg(lost.size() - 1) : QString();
    askBeforeClosing(
        tr("You have not copied or saved “%1”%2. You will not be able to return to this screen.")
            .arg(lost.front(), more));
}

void OnceDialog::done(int result)
{
    for (SecretReveal *row : m_rows)
        row->wipe();
    FormDialog::done(result);
}

} // namespace sb::console

#include "moc_once_dialog.cpp"
