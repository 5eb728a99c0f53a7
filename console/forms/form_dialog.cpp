#include "console/forms/form_dialog.h"

#include "console/forms/change_preview.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/widgets/button_key.h"
#include "console/widgets/tab_order.h"

#include <algorithm>

#include <QCheckBox>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSpinBox>
#include <QTimer>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

bool containsWidget(QLayoutItem &item, const QWidget &widget)
{
    const QLayout *layout = item.layout();
    for (int at = 0; layout && at < layout->count(); ++at) {
        if (containsWidget(*layout->itemAt(at), widget))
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

constexpr QLatin1StringView hiddenRowsName("hiddenRows");

/// Returns a second layout that keeps the form's hidden rows and is never measured. Qt 6.4.2 writes
/// out of bounds when it measures a form that has a hidden row and wrapping text.
QFormLayout &hiddenRowsOf(QFormLayout &form)
{
    auto *hidden = form.findChild<QFormLayout *>(hiddenRowsName, Qt::FindDirectChildrenOnly);
    if (!hidden) {
        hidden = new QFormLayout;
        hidden->setObjectName(hiddenRowsName);
        hidden->setParent(&form);
    }
    return *hidden;
}

/// Moves a row to the same position in another layout, leaving an empty row behind.
void moveFormRow(QFormLayout &from, QFormLayout &to, int row)
{
    for (const auto role :
         {QFormLayout::SpanningRole, QFormLayout::LabelRole, QFormLayout::FieldRole}) {
        QLayoutItem *item = from.itemAt(row, role);
        if (!item)
            continue;
        from.removeItem(item);
        if (item->layout())
            to.setLayout(row, role, item->layout());
        else
            to.setItem(row, role, item);
    }
    to.invalidate();
}

/// Shows or hides a row. `rows` is the layout that currently contains the row: either a form, or
/// the layout that `hiddenRowsOf` returns for it.
void showRowOf(QFormLayout &rows, int row, bool isVisible)
{
    const bool wasVisible = rows.objectName() != hiddenRowsName;
    if (isVisible == wasVisible || !rows.itemAt(row, QFormLayout::FieldRole))
        return;
    if (isVisible) {
        rows.setRowVisible(row, true);
        moveFormRow(rows, *static_cast<QFormLayout *>(rows.parent()), row);
    } else {
        moveFormRow(rows, hiddenRowsOf(rows), row);
        hiddenRowsOf(rows).setRowVisible(row, false);
    }
}

} // namespace

FormDialog::FormDialog(const QString &title, const QString &sendText, Enter enter, QWidget *parent)
    : FormFrame(title, parent), m_enter(enter), m_form(makeFormLayout()),
      m_send(buttons().addButton(sendText, QDialogButtonBox::AcceptRole))
{
    m_send->setObjectName(u"send"_s);
    setTone(*m_send, u"primary"_s);
    m_send->setAutoDefault(enter == Enter::Sends);
    m_send->setDefault(enter == Enter::Sends);
    m_send->setToolTip(enter == Enter::Sends ? tr("Or press Enter in any field")
                                             : tr("Or press Ctrl+Enter in any field"));
    column().addLayout(m_form);
    m_forms.push_back(&hiddenRowsOf(*m_form));
    connect(&m_call, &client::CallSlot::slowChanged, &busyBar(), &BusyBar::setBusy);
    connect(&m_call, &client::CallSlot::runningChanged, this, &FormDialog::followCall);
    connect(m_send, &QPushButton::clicked, this, &FormDialog::sendIfSeen);
}

FormDialog::~FormDialog()
{
    // Disconnect now, because a field can emit a change while the base classes delete it.
    for (const QWidget *part : findChildren<QWidget *>())
        disconnect(part, nullptr, this, nullptr);
}

QString FormDialog::problem() const
{
    return problemNote().isHidden() ? QString() : problemNote().text();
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
    followInput(field, field);
    for (QWidget *part : field->findChildren<QWidget *>())
        followInput(part, field);
}

void FormDialog::followInput(QWidget *part, const QWidget *field)
{
    // The error no longer applies once the user edits the input.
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
}

void FormDialog::placeField(const QString &label, QWidget *field, const QString &hint,
                            QLabel *fault)
{
    QLabel *name = label.isEmpty() ? nullptr : new QLabel(label, this);
    if (name) {
        name->setBuddy(field);
        name->setFont(fontOf(TextRole::Strong));
        // Keep the label closer to its own field than to the one above.
        name->setContentsMargins(0, spacing::one, 0, 0);
    }
    // Mnemonics only work for fields that accept the focus, so make a composite field focusable. Qt
    // would also apply the new policy to the focus proxy (the field's first part), so unset the
    // proxy meanwhile.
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
    // Qt exposes tooltips to screen readers for all widgets except item views, so we copy the
    // tooltip for those.
    if (field->inherits("QAbstractItemView") && field->accessibleDescription().isEmpty())
        field->setAccessibleDescription(field->toolTip());
    // In a composite field, such as a duration, screen readers announce the first part, so it needs
    // the field's name and description.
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

std::pair<QFormLayout *, int> FormDialog::rowOfField(const QWidget &field) const
{
    for (QFormLayout *rows : m_forms) {
        for (int row = 0; row < rows->rowCount(); ++row) {
            QLayoutItem *item = rows->itemAt(row, QFormLayout::FieldRole);
            if (item && containsWidget(*item, field))
                return {rows, row};
        }
    }
    return {};
}

void FormDialog::setFieldVisible(QWidget &field, bool isVisible)
{
    const auto [rows, row] = rowOfField(field);
    if (!rows)
        return;
    showRowOf(*rows, row, isVisible);
    // Showing a row also shows its error label, so hide the empty ones again.
    for (const Field &each : m_fields) {
        if (each.fault->text().isEmpty())
            each.fault->hide();
    }
}

void FormDialog::addBesideLabel(QWidget &field, const QList<QWidget *> &widgets)
{
    const auto [rows, row] = rowOfField(field);
    auto *both = static_cast<QVBoxLayout *>(rows->itemAt(row, QFormLayout::FieldRole)->layout());
    // QFormLayout only gives a label the width of its text, so move the label into the field's
    // layout.
    QWidget *label = rows->itemAt(row, QFormLayout::LabelRole)->widget();
    rows->removeWidget(label);
    both->removeWidget(&field);
    auto *labelled = new QVBoxLayout;
    both->insertLayout(0, labelled);
    auto *line = new QHBoxLayout;
    line->setSpacing(spacing::one);
    labelled->addLayout(line);
    labelled->addWidget(&field);
    line->setContentsMargins(0, spacing::half, 0, 0);
    label->setContentsMargins(0, 0, 0, 0);
    line->addWidget(label, 1);
    for (QWidget *widget : widgets)
        line->addWidget(widget, 0, Qt::AlignVCenter);
}

Fold &FormDialog::fold(const QString &tip, const QString &title)
{
    auto *added = new Fold(u"advanced"_s, title, tip, this);
    m_forms.front()->addRow(added);
    continueIn(*added);
    return *added;
}

void FormDialog::continueIn(Fold &fold)
{
    continueIn(fold.form());
    connect(&fold.button(), &QToolButton::toggled, this, [this, &fold](bool isOpen) {
        if (!isOpen)
            return;
        makeRoom();
        // On a short screen, the new rows may be out of view, so scroll to them.
        QTimer::singleShot(0, this, [this, &fold] {
            if (!fold.button().hasFocus())
                return;
            area().ensureWidgetVisible(&fold, 0, spacing::one);
            area().ensureWidgetVisible(&fold.button(), 0, spacing::one);
        });
    });
}

void FormDialog::continueIn(QFormLayout &form)
{
    m_form = &form;
    m_forms.push_back(m_form);
    m_forms.push_back(&hiddenRowsOf(form));
}

void FormDialog::setFieldsEnabled(bool areEnabled)
{
    for (const QFormLayout *rows : m_forms) {
        for (int row = 0; row < rows->rowCount(); ++row) {
            QLayoutItem *item = rows->itemAt(row, QFormLayout::FieldRole);
            // Enable or disable only the field itself, so that the errors and hints below it stay
            // readable.
            if (item)
                enableWidgets(item->layout() ? *item->layout()->itemAt(0) : *item, areEnabled);
        }
    }
}

void FormDialog::addEffect(Tone tone, const QString &text)
{
    auto *note = new Banner(this);
    note->setObjectName(u"consequence"_s);
    note->showMessage(tone, text);
    // Put the note in the scroll area, because it may list many names.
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
        // The “Continue anyway” offer applied to the previous input.
        if (m_preview->lacksEffect())
            problemNote().hide();
    });
    connect(&problemNote(), &Banner::actionTriggered, this, [this] {
        if (!m_send->isEnabled())
            return;
        clearProblem();
        showEffectAfterwards(*this, m_call);
        send();
    });
    connect(m_preview, &ChangePreview::resultReady, this, [this](bool hasNewText) {
        if (!std::exchange(m_isSendWaiting, false) || !isVisible() || !m_send->isEnabled())
            return;
        makeRoom();
        if (!hasNewText || m_preview->refuses() || m_preview->lacksEffect())
            return sendUnlessBlocked();
        problemNote().showMessage(Tone::Info,
                                  tr("Not saved yet. Review the effect, then click “%1”.")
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
        sendUnlessBlocked();
}

void FormDialog::sendUnlessBlocked()
{
    if (m_preview && m_preview->refuses())
        return showProblem(tr("This path can never match a secret. Fix it before saving."));
    // “Continue anyway” is a separate button, so that a double click or a second Enter can't
    // trigger it.
    if (m_preview && m_preview->lacksEffect())
        return problemNote().showMessage(
            Tone::Warning,
            tr("Not saved yet. Click “%1” to try again. If you continue anyway, the change will be "
               "saved before you see what it affects.")
                .arg(m_send->text().remove(u'&')),
            tr("Continue anyway"));
    send();
}

void FormDialog::hideForm()
{
    for (QFormLayout *rows : m_forms) {
        for (int row = 0; row < rows->rowCount(); ++row)
            showRowOf(*rows, row, false);
    }
    hideNotes();
}

bool FormDialog::markField(const QString &pointer, const QString &what)
{
    Field *nearest = nullptr;
    for (Field &each : m_fields) {
        const bool covers = pointer == each.pointer || pointer.startsWith(each.pointer + u'/');
        if (covers && (!nearest || each.pointer.size() > nearest->pointer.size()))
            nearest = &each;
    }
    if (!nearest)
        return false;
    Field &field = *nearest;
    QString text = what;
    if (!text.isEmpty())
        text.front() = text.front().toUpper();
    // The error is about something inside the field, so name that part in the message.
    if (pointer != field.pointer)
        text = u"%1: %2"_s.arg(pointer.mid(field.pointer.size() + 1), what);
    Fold::uncover(*field.widget);
    const bool isFirst = field.fault->isHidden();
    if (isFirst)
        field.description = field.widget->accessibleDescription();
    field.fault->setText(isFirst ? text : field.fault->text() + u'\n' + text);
    field.fault->show();
    field.widget->setAccessibleDescription(field.fault->text());
    setTone(*field.widget, u"bad"_s);
    return true;
}

void FormDialog::showFault(const QString &pointer, const QString &what)
{
    if (!markField(pointer, what))
        return showProblem(what);
    focusFirstMarked();
    showProblem(tr("Fix the highlighted fields."));
}

void FormDialog::focusFirstMarked()
{
    const auto marked = std::find_if(m_fields.begin(), m_fields.end(),
                                     [](const Field &field) { return !field.fault->isHidden(); });
    if (marked == m_fields.end())
        return;
    marked->widget->setFocus();
    // Scroll only after the layout has made room for the error.
    QTimer::singleShot(0, this, [this, fault = marked->fault] {
        area().ensureWidgetVisible(fault, 0, spacing::one);
    });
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
                    ? tr("The server did not accept the form. Fix the highlighted fields.")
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
    problemNote().showMessage(Tone::Bad, text);
    makeRoom();
}

void FormDialog::noticeServerIsBack()
{
    if (!std::exchange(m_isServerAway, false) || problemNote().isHidden())
        return;
    problemNote().showMessage(Tone::Info, tr("The server is back online. Try again."));
    makeRoom();
}

void FormDialog::setVisible(bool isVisible)
{
    const QWidget *wanted = focusWidget();
    FormFrame::setVisible(isVisible);
    if (!isVisible)
        return;
    // QDialog may have moved the focus to the send button, so correct that.
    const QWidget *now = focusWidget();
    if (wanted == this)
        setFocus();
    else if (!now || now == this || (!wanted && buttons().isAncestorOf(now)))
        focusFirstField();
}

void FormDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    // QDialogButtonBox picks a default button when it's shown, so we set ours afterwards.
    m_send->setDefault(m_enter == Enter::Sends);
}

void FormDialog::focusFirstField()
{
    for (QWidget *field : tabOrderIn(area())) {
        if (field->isEnabled() && (field->focusPolicy() & Qt::TabFocus))
            return field->setFocus();
    }
    setFocus();
}

void FormDialog::followCall(bool isRunning)
{
    if (isRunning) {
        m_focusBefore = focusWidget();
        // Disabling the button would move the focus to Cancel, where the next Space would discard
        // the input. Focus the dialog instead.
        if (m_focusBefore == m_send)
            setFocus();
        m_send->setEnabled(false);
        return;
    }
    m_send->setEnabled(true);
    if (m_focusBefore && (focusWidget() == this || buttons().isAncestorOf(focusWidget())))
        m_focusBefore->setFocus();
}

void FormDialog::clearProblem()
{
    problemNote().hide();
    for (const Field &field : m_fields) {
        if (!field.fault->isHidden())
            unmark(field);
    }
}

bool FormDialog::asksToWait()
{
    if (!m_call.isRunning())
        return false;
    showProblem(tr("Your change is still being sent. Wait for the server to respond."));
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
        // Ignore auto-repeat from a key that is held down.
        if (!event->isAutoRepeat() && m_send->isVisible())
            m_send->click();
        return;
    }
    const bool isForButton = qobject_cast<QPushButton *>(focusWidget());
    if (isEnter(*event) && !isForButton) {
        event->accept();
        // Click the button ourselves instead of relying on QDialog's default button. In a form that
        // is embedded in a window, the button stops being the default once it has lost the focus.
        if (m_send->autoDefault() && m_send->isVisible() && !event->isAutoRepeat())
            m_send->click();
        return;
    }
    FormFrame::keyPressEvent(event);
}

} // namespace sb::console

#include "moc_form_dialog.cpp"
