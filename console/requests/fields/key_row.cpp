#include "console/requests/fields/key_row.h"

#include "console/requests/fields/key_card.h"
#include "console/requests/fields/value_file.h"
#include "console/requests/fields/value_question.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/widgets/secret_lines.h"
#include "shared/api/generated_text.h"
#include "shared/codec/value_hints.h"

#include <algorithm>

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QScreen>
#include <QScrollArea>
#include <QTimer>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns the full clipboard text after the field has truncated a paste to `beginning`. Returns an
/// empty array if the clipboard doesn't start with `beginning`.
QByteArray fullClipboardText(const QString &beginning)
{
    QString text = QGuiApplication::clipboard()->text();
    QByteArray utf8 =
        !beginning.isEmpty() && text.startsWith(beginning) ? text.toUtf8() : QByteArray();
    core::wipe(text);
    return utf8;
}

/// Popup for the value of a field. The next click or Esc closes it.
class ValueViewer final : public QFrame
{
public:
    explicit ValueViewer(PasswordField &field) : QFrame(&field, Qt::Popup), m_field(field)
    {
        setProperty("role", u"viewer"_s);
        // Don't replay the closing click, so that clicking the eye icon doesn't reopen the popup.
        setAttribute(Qt::WA_NoMouseReplay);
    }

protected:
    void hideEvent(QHideEvent *event) override
    {
        QFrame::hideEvent(event);
        QMetaObject::invokeMethod(
            this, [this] { m_field.conceal(); }, Qt::QueuedConnection);
    }

private:
    PasswordField &m_field;
};

} // namespace

KeyRow::KeyRow(const QString &key, QCompleter &completer, QWidget *parent)
    : QFrame(parent), m_givenName(key), m_remark(makeLabel(TextRole::Small, {}, this)),
      m_randomLink(linkWithMnemonic(
          {.name = u"randomOptions"_s, .what = tr("Set the length and allowed characters")}, this)),
      m_hints(makeLabel(TextRole::Muted, {}, this)), m_viewer(new ValueViewer(*m_typed)),
      m_shown(new SecretLines(m_viewer))
{
    describeFields();
    placeFields();
    m_key->setCompleter(&completer);
    connect(m_key, &QLineEdit::textChanged, this, &KeyRow::followValue);
    connect(m_key, &QLineEdit::editingFinished, this, &KeyRow::named, Qt::QueuedConnection);
    connect(m_kinds, &QComboBox::currentIndexChanged, this, &KeyRow::followKind);
    m_kinds->installEventFilter(this);
    connect(m_kinds, &QComboBox::activated, this, [this] {
        if (is(Kind::Value))
            m_typed->setFocus();
    });
    connect(m_typed, &QLineEdit::textEdited, this, &KeyRow::followValue);
    // Queued, because the field is still processing the rejected input.
    connect(m_typed, &QLineEdit::inputRejected, this, &KeyRow::takeLongText, Qt::QueuedConnection);
    connect(m_typed, &PasswordField::shownChanged, this, &KeyRow::showHeld);
    connect(m_randomLink, &QPushButton::toggled, this, &KeyRow::showParts);
    connect(m_random, &RandomValueFields::edited, this, &KeyRow::followValue);
    connect(m_whom, &AskFields::edited, this, &KeyRow::edited);
    connect(m_remove, &QToolButton::clicked, this, &KeyRow::removalWanted);
    followValue();
}

/// Handles key presses in the closed combo box. The arrow keys keep the focus in it, so that the
/// user can move past the “Enter” item. While that item is selected, typed or pasted text is
/// forwarded to the value field, because it would otherwise select another item.
bool KeyRow::eventFilter(QObject *watched, QEvent *event)
{
    if (watched != m_kinds || event->type() != QEvent::KeyPress)
        return false;
    const auto *key = static_cast<QKeyEvent *>(event);
    const bool isArrow = key->key() == Qt::Key_Up || key->key() == Qt::Key_Down;
    if (isArrow && !key->modifiers().testFlag(Qt::AltModifier)) {
        const int next = m_kinds->currentIndex() + (key->key() == Qt::Key_Up ? -1 : 1);
        m_kinds->setCurrentIndex(std::clamp(next, 0, m_kinds->count() - 1));
        return true;
    }
    // Space doesn't count as text, because it opens the list.
    const bool isText =
        key->key() != Qt::Key_Space && !key->text().isEmpty() && key->text().front().isPrint();
    if (!is(Kind::Value) || !(isText || key->matches(QKeySequence::Paste)))
        return false;
    m_typed->setFocus();
    QCoreApplication::sendEvent(m_typed, event);
    return true;
}

void KeyRow::describeFields()
{
    m_key->setObjectName(u"key"_s);
    showImpliedName({});
    m_key->setAccessibleName(tr("Key"));
    m_key->setCursorPosition(0);
    m_knownName->setIsName(true);
    m_kinds->setObjectName(u"kind"_s);
    m_kinds->setToolTip(tr("Choose where the value comes from, or remove the key"));
    for (const auto &[kind, text, tip] :
         {std::tuple(Kind::Value, tr("Enter"), tr("Type or paste the value yourself")),
          std::tuple(Kind::Random, tr("Random"),
                     tr("The agent generates the value. No one else sees it")),
          std::tuple(Kind::Asked, tr("Ask"),
                     tr("A colleague or someone with a link enters the value")),
          std::tuple(Kind::Removed, tr("Remove"), tr("Remove this key from the secret")),
          std::tuple(Kind::File, tr("File…"), tr("Use a file's entire contents, unchanged"))}) {
        m_kinds->addItem(text, static_cast<int>(kind));
        m_kinds->setItemData(m_kinds->count() - 1, tip, Qt::ToolTipRole);
    }
    m_typed->setObjectName(u"value"_s);
    m_remark->setObjectName(u"remark"_s);
    m_randomLink->setCheckable(true);
    m_remove->setObjectName(u"removeKey"_s);
    m_remove->setIcon(icon(u"cancel"_s, Tone::Muted));
    m_remove->setAccessibleName(tr("Remove row"));
    m_remove->setToolTip(tr("Leave this key out of the request. It will stay in the secret"));
    m_hints->setObjectName(u"hints"_s);
    m_hints->setWordWrap(true);
    m_shown->setObjectName(u"shownValue"_s);
    m_shown->setAccessibleName(tr("Pasted or loaded value"));
}

void KeyRow::placeFields()
{
    auto *inside = new QVBoxLayout(m_viewer);
    inside->setContentsMargins(0, 0, 0, 0);
    inside->addWidget(m_shown);
    auto *line = new QHBoxLayout;
    line->setSpacing(spacing::one);
    for (QWidget *part : std::initializer_list<QWidget *>{m_key, m_knownName}) {
        part->setFont(fontOf(TextRole::Mono));
        part->setFixedWidth(scaled(144));
        line->addWidget(part, 0, Qt::AlignVCenter);
    }
    m_kinds->setFixedWidth(scaled(100));
    line->addWidget(m_kinds);
    line->addWidget(m_typed, 1);
    line->addWidget(m_randomLink, 1, Qt::AlignLeft);
    line->addWidget(m_remark, 1, Qt::AlignRight);
    line->addWidget(m_remove);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(14, spacing::one, 14, spacing::one - 1);
    column->setSpacing(spacing::half);
    column->addLayout(line);
    column->addWidget(m_random);
    column->addWidget(m_whom);
    column->addWidget(m_hints);
}

QString KeyRow::name() const
{
    // Don't return m_givenName, which can be null. As a JSON key, that can crash Qt 6.8.2.
    const QString text = m_key->text();
    return text == m_givenName ? text : text.trimmed();
}

bool KeyRow::is(Kind kind) const
{
    return m_kinds->currentData() == static_cast<int>(kind);
}

void KeyRow::become(Kind kind)
{
    m_kinds->setCurrentIndex(m_kinds->findData(static_cast<int>(kind)));
}

void KeyRow::setKnown(const api::SecretKey *key)
{
    const QSignalBlocker quiet(m_kinds);
    if (key && !m_isKnown)
        m_kinds->insertItem(0, tr("Keep"), static_cast<int>(Kind::Unchanged));
    if (!key && m_isKnown)
        m_kinds->removeItem(0);
    m_isKnown = key != nullptr;
    m_lastSet = key ? lastSetText(*key) : QString();
    m_knownName->setSentence(name());
    showParts();
}

void KeyRow::showImpliedName(const QString &name)
{
    m_key->setPlaceholderText(name.isEmpty() ? tr("KEY") : name);
    m_key->setToolTip(name.isEmpty() ? tr("Key name, such as PASSWORD")
                                     : tr("Leave empty for a single value. A key name makes the "
                                          "parameter a JSON object"));
}

bool KeyRow::isBlank() const
{
    return is(Kind::Value) && name().isEmpty() && m_typed->text().isEmpty() && !m_held;
}

bool KeyRow::usesHeld() const
{
    return is(Kind::Value) && m_held && m_typed->text().isEmpty();
}

bool KeyRow::usesRequested() const
{
    return is(Kind::Value) && !m_requestedKey.isEmpty() && name() == m_requestedKey &&
           m_typed->text().isEmpty() && !m_held;
}

bool KeyRow::lacksValue() const
{
    // Check the bytes themselves, because a pasted value or a loaded file may also be empty.
    return is(Kind::Value) && !name().isEmpty() && !usesRequested() && bytes().isEmpty();
}

bool KeyRow::isRefused() const
{
    return lacksValue() && !m_held && !m_problem.isEmpty();
}

void KeyRow::focusValue()
{
    m_typed->setFocus();
    // Scroll only after the layout has placed the row and its error.
    QTimer::singleShot(0, this, [this] {
        for (QWidget *above = parentWidget(); above; above = above->parentWidget()) {
            if (auto *area = qobject_cast<QScrollArea *>(above))
                return area->ensureWidgetVisible(this, 0, 0);
        }
    });
}

core::SecretBytes KeyRow::bytes() const
{
    if (usesHeld())
        return m_held->clone();
    QByteArray utf8 = m_typed->text().toUtf8();
    return core::SecretBytes::takeFrom(utf8);
}

client::PatchValue KeyRow::value() const
{
    // In a correction that still asks the same person for this value, mark the value as kept. The
    // server then retains it even if that person entered it while the form was open.
    const bool keepsAsk = is(Kind::Asked) && m_requestedAsk == std::pair(name(), m_whom->ask());
    return {.keyName = name(),
            .value = bytes(),
            .generate = is(Kind::Random) ? std::optional(m_random->wanted()) : std::nullopt,
            .isKept = usesRequested() || keepsAsk,
            .isRemoved = is(Kind::Removed),
            .ask = is(Kind::Asked) && !keepsAsk ? std::optional(m_whom->ask()) : std::nullopt};
}

void KeyRow::hold(core::SecretBytes value, const QString &origin)
{
    become(Kind::Value);
    m_typed->forget();
    m_typed->conceal();
    m_held = std::move(value);
    m_origin = origin;
    m_isImported = false;
    m_problem.clear();
    followValue();
}

void KeyRow::takeLongText()
{
    QByteArray whole = fullClipboardText(m_typed->text());
    m_typed->forget();
    if (!whole.isEmpty() && whole.size() <= largestValue)
        return hold(core::SecretBytes::takeFrom(whole), tr("pasted"));
    core::wipe(whole);
    followValue();
    Q_EMIT noticeRaised(tr("The value is too long and was not added. Values loaded from a file or "
                           "pasted into an empty field can be up to 1 MiB."));
}

void KeyRow::showHeld(bool isShown)
{
    if (!isShown || !usesHeld() || !codec::isPlainText(m_held->view())) {
        m_shown->wipe();
        return m_viewer->hide();
    }
    m_shown->setValue(m_held->clone());
    m_shown->setShown(true);
    QRect place(mapToGlobal(QPoint(0, m_typed->geometry().bottom() + 2)), QSize(width(), 1));
    m_viewer->setGeometry(place);
    m_viewer->show();
    // Set the height last, because the number of lines depends on the width.
    place.setHeight(m_shown->sizeHint().height() + 2 * m_viewer->frameWidth());
    if (place.bottom() > screen()->availableGeometry().bottom())
        place.moveBottom(m_typed->mapToGlobal(QPoint()).y() - 2);
    m_viewer->setGeometry(place);
}

void KeyRow::askForValue(const QString &problem)
{
    m_problem = problem;
    m_requestedKey.clear();
    become(Kind::Value);
    wipe();
}

void KeyRow::keepRequested()
{
    m_requestedKey = is(Kind::Value) ? name() : QString();
    if (is(Kind::Asked))
        m_requestedAsk.emplace(name(), m_whom->ask());
    showValueState();
}

void KeyRow::wipe()
{
    m_typed->forget();
    m_held.reset();
    showHeld(false);
    followValue();
}

void KeyRow::forget()
{
    const bool wasFilled = m_held || !m_typed->text().isEmpty();
    wipe();
    if (!wasFilled)
        return;
    // The user had replaced the original request's value, so don't fall back to it.
    m_requestedKey.clear();
    m_typed->setPlaceholderText(tr("Cleared when the console was locked"));
}

void KeyRow::followKind()
{
    if (is(Kind::File)) {
        become(Kind::Value);
        return askForValueFile(*this, tr("Load value from file"), [this](auto content) {
            if (!content)
                return Q_EMIT noticeRaised(content.error().message);
            hold(std::move(*content), tr("from a file"));
        });
    }
    // Hold on to the typed value, so that choosing “Enter” again restores it.
    if (!is(Kind::Value) && !m_typed->text().isEmpty()) {
        m_held = m_typed->take();
        m_origin = tr("typed");
        m_isImported = false;
    }
    followValue();
}

void KeyRow::followValue()
{
    showParts();
    showValueState();
    Q_EMIT edited();
}

void KeyRow::showParts()
{
    m_key->setVisible(!m_isKnown);
    m_knownName->setVisible(m_isKnown);
    m_remove->setVisible(!m_isKnown);
    setFocusProxy(m_isKnown ? static_cast<QWidget *>(m_kinds) : m_key);
    m_kinds->setAccessibleName(m_isKnown ? oneLine(name()) : tr("Value source"));
    setTone(*m_kinds, is(Kind::Unchanged) ? u"quiet"_s : QString());
    m_typed->setAccessibleName(m_isKnown ? tr("Value of %1").arg(oneLine(name())) : tr("Value"));
    m_typed->setVisible(is(Kind::Value));
    m_remark->setText(is(Kind::Removed) ? tr("Will be removed")
                      : is(Kind::Asked) ? tr("Someone else will enter it")
                                        : m_lastSet);
    m_remark->setVisible(!is(Kind::Value) && !is(Kind::Random));
    const api::GeneratedValue wanted = m_random->wanted();
    m_randomLink->setText((api::isLettersAndDigits(wanted.alphabet) ? tr("%1 letters and digits")
                                                                    : tr("%1 custom characters"))
                              .arg(wanted.length));
    m_randomLink->setVisible(is(Kind::Random));
    m_random->setVisible(is(Kind::Random) && m_randomLink->isChecked());
    m_whom->setVisible(is(Kind::Asked));
}

void KeyRow::showValueState()
{
    if (m_held)
        m_typed->setPlaceholderText(u"%1, %2"_s.arg(
            counted(static_cast<int>(m_held->size()), tr("byte"), tr("bytes")), m_origin));
    else
        m_typed->setPlaceholderText(usesRequested() ? tr("Same as in the original request")
                                                    : tr("New value"));
    m_typed->setToolTip(
        m_held ? tr("Type to replace the value. Clear the field to restore it.")
               : tr("The key's new value. It is erased from this computer once it has been sent."));
    const core::SecretBytes entered = bytes();
    const bool isUntouched = entered.isEmpty() && !usesHeld();
    showValueNotes(*m_hints, isUntouched ? nullptr : &entered);
    if (isRefused()) {
        m_hints->setText(m_problem);
        setTone(*m_hints, u"bad"_s);
    }
    m_hints->setVisible(!m_hints->text().isEmpty());
    m_typed->setAccessibleDescription(m_hints->text());
    setTone(*m_typed, isRefused() ? u"bad"_s : QString());
}

} // namespace sb::console

#include "moc_key_row.cpp"
