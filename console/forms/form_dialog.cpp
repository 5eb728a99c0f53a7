#include "console/forms/form_dialog.h"

#include "console/forms/change_preview.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/widgets/button_box.h"
#include "console/widgets/button_key.h"
#include "console/widgets/first_size.h"
#include "console/widgets/tab_order.h"

#include <algorithm>

#include <QCheckBox>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScreen>
#include <QSpinBox>
#include <QTimer>
#include <QWindow>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Set at a field that stays hidden when “Advanced” opens.
constexpr const char *leftOutProperty = "leftOut";

bool holdsWidget(QLayoutItem &item, const QWidget &widget)
{
    const QLayout *layout = item.layout();
    for (int at = 0; layout && at < layout->count(); ++at) {
        if (holdsWidget(*layout->itemAt(at), widget))
            return true;
    }
    return item.widget() == &widget;
}

void enableWidgets(QLayoutItem &item, bool areEnabled)
{
    if (item.widget())
        item.widget()->setEnabled(areEnabled);
    const QLayout *layout = item.layout();
    for (int at = 0; layout && at < layout->count(); ++at)
        enableWidgets(*layout->itemAt(at), areEnabled);
}

} // namespace

FormDialog::FormDialog(const QString &title, const QString &sendText, Enter enter, QWidget *parent)
    : PlainDialog(parent), m_enter(enter), m_area(new FormArea(this)),
      m_heading(makeLabel(TextRole::Heading, title, this)), m_form(new QFormLayout),
      m_problem(new Banner(this)), m_busy(new BusyBar(this)),
      m_buttons(new ButtonBox(QDialogButtonBox::Cancel, this)),
      m_send(m_buttons->addButton(sendText, QDialogButtonBox::AcceptRole))
{
    setWindowTitle(title);
    m_problem->setObjectName(u"problem"_s);
    m_send->setObjectName(u"send"_s);
    setTone(*m_send, u"primary"_s);
    m_send->setAutoDefault(enter == Enter::Sends);
    m_send->setDefault(enter == Enter::Sends);
    QPushButton *cancel = m_buttons->button(QDialogButtonBox::Cancel);
    cancel->setText(tr("Cancel"));
    cancel->setAutoDefault(false);
    m_send->setToolTip(enter == Enter::Sends ? tr("Press Enter in a field to do the same")
                                             : tr("Press Ctrl+Enter in a field to do the same"));
    cancel->setToolTip(tr("Closes this window without any change (Esc)"));
    m_form->setRowWrapPolicy(QFormLayout::WrapAllRows);
    m_form->setVerticalSpacing(spacing::half);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    column().setContentsMargins(spacing::three, spacing::two, spacing::three, spacing::two);
    column().setSpacing(spacing::one);
    m_heading->setWordWrap(true);
    column().addWidget(m_heading);
    column().addLayout(m_form);
    auto *outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->setSpacing(0);
    outer->addWidget(m_busy);
    outer->addWidget(m_area, 1);
    outer->addWidget(m_problem);
    addFooter(*outer, *m_buttons);
    connect(&m_call, &client::CallSlot::slowChanged, m_busy, &BusyBar::setBusy);
    connect(&m_call, &client::CallSlot::runningChanged, this, &FormDialog::followCall);
    connect(m_send, &QPushButton::clicked, this, &FormDialog::sendIfSeen);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

FormDialog::~FormDialog()
{
    // A field can change once more while the base classes delete it.
    for (const QWidget *part : findChildren<QWidget *>())
        disconnect(part, nullptr, this, nullptr);
}

QString FormDialog::problem() const
{
    return m_problem->isHidden() ? QString() : m_problem->text();
}

void FormDialog::addRow(const QString &label, QWidget *field, const QString &hint)
{
    placeField(label, field, hint, nullptr);
}

void FormDialog::addField(const QString &pointer, const QString &label, QWidget *field,
                          const QString &hint)
{
    QLabel *fault = makeLabel(TextRole::Body, {}, this);
    fault->setObjectName(u"fault"_s + QString(pointer).replace(u'/', u'-'));
    fault->setProperty("tone", u"bad"_s);
    fault->setWordWrap(true);
    fault->hide();
    placeField(label, field, hint, fault);
    m_fields.push_back({.pointer = pointer, .widget = field, .fault = fault});
    if (m_fold)
        showFormRow(m_form->rowCount() - 1, m_fold->isChecked());
    followInput(field, field);
    for (QWidget *part : field->findChildren<QWidget *>())
        followInput(part, field);
}

void FormDialog::followInput(QWidget *part, const QWidget *field)
{
    // The error was about the input that the user is changing now.
    const auto forget = [this, field] { forgetFault(*field); };
    if (auto *line = qobject_cast<QLineEdit *>(part))
        connect(line, &QLineEdit::textEdited, this, forget);
    else if (auto *text = qobject_cast<QPlainTextEdit *>(part))
        connect(text, &QPlainTextEdit::textChanged, this, forget);
    else if (auto *list = qobject_cast<QComboBox *>(part))
        connect(list, &QComboBox::activated, this, forget);
    else if (auto *number = qobject_cast<QSpinBox *>(part))
        connect(number, &QSpinBox::valueChanged, this, forget);
    else if (auto *box = qobject_cast<QCheckBox *>(part))
        connect(box, &QCheckBox::clicked, this, forget);
}

void FormDialog::forgetFault(const QWidget &field)
{
    const auto isMarked = [](const Field &each) { return !each.fault->isHidden(); };
    const auto own = std::find_if(m_fields.begin(), m_fields.end(),
                                  [&field](const Field &each) { return each.widget == &field; });
    if (own == m_fields.end() || !isMarked(*own))
        return;
    if (std::count_if(m_fields.begin(), m_fields.end(), isMarked) == 1)
        clearProblem();
    else
        unmark(*own);
    fit();
}

void FormDialog::placeField(const QString &label, QWidget *field, const QString &hint,
                            QLabel *fault)
{
    QLabel *name = label.isEmpty() ? nullptr : new QLabel(label, this);
    if (name) {
        name->setBuddy(field);
        name->setFont(fontOf(TextRole::Strong));
        // A label is nearer to its own field than to the one above.
        name->setContentsMargins(0, spacing::one, 0, 0);
    }
    // The access key has no effect on a field that cannot have the focus. A field of several parts
    // passes it on to the first one, which keeps its own policy.
    if (QWidget *part = field->focusProxy(); part && field->focusPolicy() == Qt::NoFocus) {
        field->setFocusProxy(nullptr);
        field->setFocusPolicy(Qt::TabFocus);
        field->setFocusProxy(part);
    }
    field->setAccessibleName(QString(label).remove(u'&').remove(u':'));
    // A check box takes its accessible name from the row. Its own text becomes the description.
    if (const auto *box = qobject_cast<QCheckBox *>(field); box && hint.isEmpty())
        field->setAccessibleDescription(QString(box->text()).remove(u'&'));
    else if (!hint.isEmpty())
        field->setAccessibleDescription(hint);
    // Qt tells screen readers the tool tip of every widget but a list.
    if (field->inherits("QAbstractItemView") && field->accessibleDescription().isEmpty())
        field->setAccessibleDescription(field->toolTip());
    // A field of several parts, such as a duration, speaks through its first one.
    if (QWidget *part = field->focusProxy(); part && part->accessibleName().isEmpty()) {
        part->setAccessibleName(field->accessibleName());
        part->setAccessibleDescription(field->accessibleDescription());
    }
    if (hint.isEmpty() && !fault) {
        m_form->addRow(name, field);
        return;
    }
    auto *both = new QVBoxLayout;
    both->setSpacing(spacing::half);
    both->addWidget(field);
    if (fault)
        both->addWidget(fault);
    if (!hint.isEmpty()) {
        QLabel *text = makeLabel(TextRole::Muted, hint, this);
        text->setWordWrap(true);
        both->addWidget(text);
    }
    m_form->addRow(name, both);
}

int FormDialog::rowOfField(const QWidget &field) const
{
    for (int row = 0; row < m_form->rowCount(); ++row) {
        QLayoutItem *item = m_form->itemAt(row, QFormLayout::FieldRole);
        if (item && holdsWidget(*item, field))
            return row;
    }
    return -1;
}

void FormDialog::showFormRow(int row, bool isVisible)
{
    m_form->setRowVisible(row, isVisible);
    // The layout also shows the label of an error that does not exist.
    for (const Field &each : m_fields) {
        if (each.fault->text().isEmpty())
            each.fault->hide();
    }
}

void FormDialog::setFieldVisible(QWidget &field, bool isVisible)
{
    const int row = rowOfField(field);
    if (row < 0)
        return;
    field.setProperty(leftOutProperty, !isVisible);
    const bool isFolded = m_fold && row >= m_firstFoldedRow && !m_fold->isChecked();
    showFormRow(row, isVisible && !isFolded);
}

void FormDialog::addBeside(QWidget &field, QPushButton &button)
{
    auto *both = static_cast<QVBoxLayout *>(
        m_form->itemAt(rowOfField(field), QFormLayout::FieldRole)->layout());
    both->removeWidget(&field);
    auto *line = new QHBoxLayout;
    line->setSpacing(spacing::one);
    both->insertLayout(0, line);
    line->addWidget(&field, 1);
    line->addWidget(&button);
    button.setAutoDefault(false);
    // The row may be folded away already.
    if (!m_form->isRowVisible(rowOfField(field)))
        button.hide();
}

void FormDialog::fold(const QString &tip)
{
    m_fold = new QToolButton(this);
    m_fold->setObjectName(u"advanced"_s);
    m_fold->setText(tr("Advanced"));
    m_fold->setToolTip(tip);
    m_fold->setCheckable(true);
    m_fold->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_fold->setArrowType(Qt::RightArrow);
    m_form->addRow(m_fold);
    m_firstFoldedRow = m_form->rowCount();
    connect(m_fold, &QToolButton::toggled, this, &FormDialog::showFolded);
}

void FormDialog::showFolded(bool areShown)
{
    m_fold->setArrowType(areShown ? Qt::DownArrow : Qt::RightArrow);
    for (int row = m_firstFoldedRow; row < m_form->rowCount(); ++row)
        showFormRow(row, areShown);
    for (const Field &each : m_fields) {
        if (each.widget->property(leftOutProperty).toBool())
            setFieldVisible(*each.widget, false);
    }
    fit();
    if (!areShown)
        return;
    // On a low screen, the new rows are below the edge.
    QTimer::singleShot(0, this, [this] {
        if (m_fold->hasFocus())
            m_area->ensureVisible(0, m_fold->y() + m_area->height() / 2, 0, m_area->height() / 2);
    });
}

void FormDialog::setFieldsEnabled(bool areEnabled)
{
    for (int row = 0; row < m_form->rowCount(); ++row) {
        QLayoutItem *item = m_form->itemAt(row, QFormLayout::FieldRole);
        // Errors and hints stand below the field, and stay readable.
        if (item)
            enableWidgets(item->layout() ? *item->layout()->itemAt(0) : *item, areEnabled);
    }
}

void FormDialog::addBelowForm(QWidget &widget)
{
    auto *outer = static_cast<QVBoxLayout *>(layout());
    outer->insertWidget(outer->indexOf(m_problem), &widget);
    m_belowForm.push_back(&widget);
}

void FormDialog::addEffect(Tone tone, const QString &text)
{
    auto *note = new Banner(this);
    note->setObjectName(u"consequence"_s);
    note->show(tone, text);
    // It scrolls with the form, because it may list many names.
    column().addSpacing(spacing::half);
    column().addWidget(note);
    m_send->setAccessibleDescription(text);
}

ChangePreview &FormDialog::addPreview(Session &session)
{
    m_preview = new ChangePreview(session, this);
    addBelowForm(*m_preview);
    connect(m_preview, &ChangePreview::inputChanged, this, [this] {
        m_isSendWaiting = false;
        // The offer to go on was about the earlier input.
        if (m_preview->lacksEffect())
            m_problem->hide();
    });
    connect(m_problem, &Banner::actionTriggered, this, [this] {
        if (!m_send->isEnabled())
            return;
        clearProblem();
        showEffectAfterwards(*this, m_call);
        send();
    });
    connect(m_preview, &ChangePreview::answered, this, [this](bool isNews) {
        if (!std::exchange(m_isSendWaiting, false) || !isVisible() || !m_send->isEnabled())
            return;
        if (!isNews || m_preview->refuses() || m_preview->lacksEffect())
            return sendUnlessDead();
        m_problem->show(Tone::Info, tr("Nothing is saved yet. Read the effect, and press “%1”.")
                                        .arg(m_send->text().remove(u'&')));
    });
    return *m_preview;
}

void FormDialog::sendIfSeen()
{
    if (m_call.isRunning())
        return;
    clearProblem();
    if (m_preview)
        m_preview->hurry();
    m_isSendWaiting = m_preview && m_preview->isPending();
    if (!m_isSendWaiting)
        sendUnlessDead();
}

void FormDialog::sendUnlessDead()
{
    if (m_preview && m_preview->refuses())
        return showProblem(tr("This path can never match a secret. Correct it before you save."));
    // A button of its own, which neither a double click nor a second Enter presses.
    if (m_preview && m_preview->lacksEffect())
        return m_problem->show(Tone::Warning,
                               tr("Nothing is saved yet. Press “%1” to try again. If you go on "
                                  "anyway, you see the effect only afterwards.")
                                   .arg(m_send->text().remove(u'&')),
                               tr("Go on anyway"));
    send();
}

void FormDialog::hideForm()
{
    for (int row = 0; row < m_form->rowCount(); ++row)
        m_form->setRowVisible(row, false);
    for (QWidget *widget : m_belowForm)
        widget->hide();
}

void FormDialog::setHeading(const QString &text)
{
    setWindowTitle(text);
    m_heading->setText(text);
}

bool FormDialog::markField(const QString &pointer, const QString &what)
{
    for (Field &field : m_fields) {
        if (pointer != field.pointer && !pointer.startsWith(field.pointer + u'/'))
            continue;
        QString text = what;
        if (!text.isEmpty())
            text.front() = text.front().toUpper();
        // The pointer is below the field's, so the text names the part that is wrong.
        if (pointer != field.pointer)
            text = u"%1: %2"_s.arg(pointer.mid(field.pointer.size() + 1), what);
        if (m_fold && rowOfField(*field.widget) >= m_firstFoldedRow)
            m_fold->setChecked(true);
        const bool isFirst = field.fault->isHidden();
        if (isFirst)
            field.description = field.widget->accessibleDescription();
        field.fault->setText(isFirst ? text : field.fault->text() + u'\n' + text);
        field.fault->show();
        field.widget->setAccessibleDescription(field.fault->text());
        setTone(*field.widget, u"bad"_s);
        return true;
    }
    return false;
}

void FormDialog::showFault(const QString &pointer, const QString &what)
{
    if (!markField(pointer, what))
        return showProblem(what);
    focusFirstMarked();
    showProblem(tr("Correct what is marked."));
}

void FormDialog::focusFirstMarked()
{
    const auto marked = std::find_if(m_fields.begin(), m_fields.end(),
                                     [](const Field &field) { return !field.fault->isHidden(); });
    if (marked != m_fields.end())
        marked->widget->setFocus();
}

void FormDialog::showRefusal(const client::ApiError &error)
{
    client::ApiError rest = error;
    rest.error.details.clear();
    bool isMarked = false;
    for (const core::ErrorDetail &detail : error.error.details) {
        if (markField(detail.pointer, detail.detail))
            isMarked = true;
        else
            rest.error.details.push_back(detail);
    }
    if (!isMarked) {
        showProblem(problemText(error));
        m_isServerAway = error.isServerAway();
        return;
    }
    focusFirstMarked();
    showProblem(rest.error.details.empty()
                    ? tr("The server has rejected this. Correct what is marked.")
                    : problemText(rest));
}

void FormDialog::fail(const client::ApiError &error)
{
    m_idempotencyKey.follow(error);
    showRefusal(error);
}

void FormDialog::showProblem(const QString &text)
{
    m_isServerAway = false;
    m_problem->show(Tone::Bad, text);
    fit();
}

void FormDialog::noticeServerIsBack()
{
    if (!std::exchange(m_isServerAway, false) || m_problem->isHidden())
        return;
    m_problem->show(Tone::Info, tr("The server responds again. Try again."));
    fit();
}

void FormDialog::fit()
{
    // Labels with word wrap know their height only after the layout has set their width.
    QTimer::singleShot(0, this, [this] {
        m_contentHeight = heightNeeded();
        setHeight(m_contentHeight);
    });
}

int FormDialog::heightNeeded() const
{
    int height = 0;
    for (int at = 0; at < layout()->count(); ++at) {
        const QLayoutItem &item = *layout()->itemAt(at);
        if (layout()->itemAt(at)->widget() == m_area)
            height += m_area->heightNeeded(width());
        else if (!item.isEmpty())
            height +=
                item.hasHeightForWidth() ? item.heightForWidth(width()) : item.sizeHint().height();
    }
    return height;
}

QSize FormDialog::sizeHint() const
{
    return isWindow() ? QDialog::sizeHint() : QSize(minimumWidth(), heightNeeded());
}

bool FormDialog::hasHeightForWidth() const
{
    return isWindow() && PlainDialog::hasHeightForWidth();
}

void FormDialog::setHeight(int height)
{
    if (!isWindow())
        return updateGeometry();
    resize(sizeOnScreen(*this, {width(), height}));
    // Until the window manager has placed the window, its position is not known.
    if (!windowHandle() || !windowHandle()->isExposed())
        return;
    // Keeps the bottom edge on the screen after growing.
    const QRect room = screen()->availableGeometry();
    const int below = frameGeometry().bottom() - room.bottom();
    if (below > 0)
        move(x(), std::max(room.top(), y() - below));
}

void FormDialog::growWithContent()
{
    const int before = std::exchange(m_contentHeight, heightNeeded());
    if (isVisible() && m_contentHeight > before)
        setHeight(std::max(m_contentHeight, height()));
}

bool FormDialog::event(QEvent *event)
{
    const bool isHandled = PlainDialog::event(event);
    if (event->type() == QEvent::LayoutRequest)
        growWithContent();
    return isHandled;
}

void FormDialog::setVisible(bool isVisible)
{
    if (isVisible && !this->isVisible())
        setMinimumWidth(usualWidth());
    // The window manager places a window by its first size, so the size is final before that.
    if (isVisible && !this->isVisible() && isWindow()) {
        // A dialog that returns after a lock keeps the width that the user has given it.
        if (!windowHandle())
            resize(minimumWidth(), height());
        m_contentHeight = heightNeeded();
        setHeight(m_contentHeight);
    }
    const QWidget *wanted = focusWidget();
    QDialog::setVisible(isVisible);
    if (!isVisible)
        return;
    // QDialog may have passed the focus on to the send button.
    const QWidget *now = focusWidget();
    if (wanted == this)
        setFocus();
    else if (!now || now == this || (!wanted && m_buttons->isAncestorOf(now)))
        focusFirstField();
}

void FormDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    // QDialogButtonBox selects a default button when it is shown, so this comes after it.
    m_send->setDefault(m_enter == Enter::Sends);
}

void FormDialog::focusFirstField()
{
    for (QWidget *field : tabOrderIn(*m_area)) {
        if (field->isEnabled() && (field->focusPolicy() & Qt::TabFocus))
            return field->setFocus();
    }
    setFocus();
}

void FormDialog::followCall(bool isRunning)
{
    if (isRunning) {
        m_focusBefore = focusWidget();
        // A disabled button passes the focus on to Cancel, where the next Space would discard the
        // input.
        if (m_focusBefore == m_send)
            setFocus();
        m_send->setEnabled(false);
        return;
    }
    m_send->setEnabled(true);
    if (m_focusBefore && (focusWidget() == this || m_buttons->isAncestorOf(focusWidget())))
        m_focusBefore->setFocus();
}

void FormDialog::clearProblem()
{
    m_problem->hide();
    for (const Field &field : m_fields) {
        if (!field.fault->isHidden())
            unmark(field);
    }
}

bool FormDialog::asksToWait()
{
    if (!m_call.isRunning())
        return false;
    showProblem(tr("The change is on its way. Wait for the answer."));
    return true;
}

void FormDialog::unmark(const Field &field)
{
    field.fault->hide();
    field.fault->clear();
    field.widget->setAccessibleDescription(field.description);
    setTone(*field.widget, {});
}

void FormDialog::keyPressEvent(QKeyEvent *event)
{
    if (isEnter(*event) && event->modifiers().testFlag(Qt::ControlModifier)) {
        event->accept();
        // A key that is held down repeats itself.
        if (!event->isAutoRepeat() && m_send->isVisible())
            m_send->click();
        return;
    }
    const bool isForButton = qobject_cast<QPushButton *>(focusWidget());
    if (isEnter(*event) && !isForButton) {
        event->accept();
        // In a form that is a part of a window, the button is no longer the default one after it
        // has lost the focus. So this does not ask QDialog for the default button.
        if (m_send->autoDefault() && m_send->isVisible() && !event->isAutoRepeat())
            m_send->click();
        return;
    }
    PlainDialog::keyPressEvent(event);
}

} // namespace sb::console

#include "moc_form_dialog.cpp"
