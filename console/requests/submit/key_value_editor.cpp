#include "console/requests/submit/key_value_editor.h"

#include "console/requests/submit/key_value_row.h"
#include "console/requests/submit/value_file.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/codec/value_hints.h"

#include <algorithm>
#include <set>

#include <QAbstractItemView>
#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QScreen>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns the whole pasted text when the field has accepted only its beginning. Returns nothing
/// when the clipboard does not start with `beginning`.
QByteArray wholeOf(const QString &beginning)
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
        // A click on the eye only closes it.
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

KeyValueEditor::KeyValueEditor(QWidget *parent)
    : QWidget(parent), m_list(new QVBoxLayout),
      m_add(new QPushButton(icon(u"add"_s), tr("Add &key"), this)),
      m_paste(new QPushButton(icon(u"paste"_s), tr("Paste .&env"), this)),
      m_load(new QPushButton(icon(u"file"_s), tr("Load .env…"), this)),
      m_restore(new QPushButton(this)), m_clipboard(new Banner(this))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    m_list->setSpacing(spacing::half);
    column->addLayout(m_list);
    m_add->setObjectName(u"addKey"_s);
    m_add->setAutoDefault(false);
    m_add->setToolTip(tr("Adds a line for another value of this secret"));
    m_paste->setObjectName(u"pasteEnv"_s);
    m_paste->setAutoDefault(false);
    m_paste->setToolTip(tr("Adds all KEY=value lines of the clipboard"));
    m_load->setObjectName(u"loadEnv"_s);
    m_load->setAutoDefault(false);
    m_load->setToolTip(tr("Adds all KEY=value lines of a file"));
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_add);
    buttons->addWidget(m_paste);
    buttons->addWidget(m_load);
    buttons->addStretch(1);
    m_restore->setObjectName(u"restoreKey"_s);
    m_restore->setAutoDefault(false);
    m_restore->setToolTip(tr("Brings back the key that you removed last, with its value"));
    setTone(*m_restore, u"link"_s);
    m_restore->hide();
    buttons->addWidget(m_restore);
    column->addLayout(buttons);
    m_clipboard->setObjectName(u"clipboard"_s);
    column->addWidget(m_clipboard);
    connect(m_add, &QPushButton::clicked, this, [this] {
        addRow();
        m_rows.back()->key->setFocus();
    });
    connect(m_restore, &QPushButton::clicked, this, &KeyValueEditor::restore);
    connect(m_paste, &QPushButton::clicked, this, &KeyValueEditor::pasteEnv);
    connect(m_load, &QPushButton::clicked, this, &KeyValueEditor::loadEnv);
    connect(m_clipboard, &Banner::actionTriggered, this,
            [] { QGuiApplication::clipboard()->clear(); });
    // Also when the user copies something else, which must not be cleared.
    connect(QGuiApplication::clipboard(), &QClipboard::dataChanged, m_clipboard, &Banner::hide);
    m_completer->setCaseSensitivity(Qt::CaseInsensitive);
    m_completer->setFilterMode(Qt::MatchContains);
    m_completer->popup()->setAccessibleName(tr("Keys of the secret"));
    addRow();
}

KeyValueEditor::~KeyValueEditor() = default;

void KeyValueEditor::shorten()
{
    m_add->setText(tr("Add key"));
    m_paste->hide();
    m_load->hide();
}

void KeyValueEditor::addRow(const QString &key)
{
    auto row = std::make_unique<Row>();
    Row *made = row.get();
    made->widget = new QWidget(this);
    auto *line = new QGridLayout(made->widget);
    line->setContentsMargins(0, 0, 0, 0);
    line->setHorizontalSpacing(spacing::half);
    line->setVerticalSpacing(2);
    made->key = new QLineEdit(key, made->widget);
    made->key->setPlaceholderText(tr("KEY"));
    made->key->setAccessibleName(tr("Key"));
    made->key->setObjectName(u"key"_s);
    made->key->setToolTip(tr("Name of the key in the secret, such as PASSWORD"));
    made->key->setCursorPosition(0);
    made->key->setCompleter(m_completer);
    made->typed = new PasswordField(made->widget);
    made->typed->setAccessibleName(tr("Value"));
    made->typed->setObjectName(u"value"_s);
    addKinds(*made);
    made->remove = new QToolButton(made->widget);
    made->remove->setObjectName(u"removeKey"_s);
    made->remove->setIcon(icon(u"cancel"_s, Tone::Muted));
    made->remove->setAccessibleName(tr("Remove row"));
    made->remove->setToolTip(tr("Leaves this key out of the request. The secret keeps it"));
    addViewer(*made);
    made->hints = makeLabel(TextRole::Muted, {}, made->widget);
    made->hints->setObjectName(u"hints"_s);
    made->hints->setWordWrap(true);
    made->hints->hide();
    line->addWidget(made->key, 0, 0);
    line->addWidget(made->typed, 0, 1);
    line->addWidget(made->kinds, 0, 2);
    line->addWidget(made->remove, 0, 3);
    line->addWidget(made->wanted, 1, 1, 1, 3);
    line->addWidget(made->whom, 2, 1, 1, 3);
    line->addWidget(made->hints, 3, 1, 1, 3);
    line->setColumnStretch(0, 4);
    line->setColumnStretch(1, 5);
    m_list->addWidget(made->widget);
    connect(made->key, &QLineEdit::textChanged, this, [this, made] { followValue(*made); });
    connect(made->typed, &QLineEdit::textEdited, this, [this, made] { followValue(*made); });
    // Queued, because the field is still processing the rejected input.
    connect(
        made->typed, &QLineEdit::inputRejected, made->widget, [this, made] { takeLongText(*made); },
        Qt::QueuedConnection);
    connect(made->remove, &QToolButton::clicked, this, [this, made] { remove(*made); });
    showState(*made);
    m_rows.push_back(std::move(row));
    setFocusProxy(m_rows.front()->key);
}

void KeyValueEditor::addViewer(Row &row)
{
    row.viewer = new ValueViewer(*row.typed);
    row.shown = new SecretLines(row.viewer);
    row.shown->setObjectName(u"shownValue"_s);
    row.shown->setAccessibleName(tr("Pasted or loaded value"));
    auto *inside = new QVBoxLayout(row.viewer);
    inside->setContentsMargins(0, 0, 0, 0);
    inside->addWidget(row.shown);
    connect(row.typed, &PasswordField::shownChanged, this,
            [&row](bool isShown) { showHeld(row, isShown); });
}

void KeyValueEditor::takeLongText(Row &row)
{
    QByteArray whole = wholeOf(row.typed->text());
    row.typed->forget();
    if (!whole.isEmpty() && whole.size() <= largestValue)
        return hold(row, core::SecretBytes::takeFrom(whole), tr("pasted"));
    core::wipe(whole);
    followValue(row);
    Q_EMIT noticeRaised(
        tr("The value is too long and was not added. A value that is loaded from a file, "
           "or pasted into an empty field, may have up to 1 MiB."));
}

void KeyValueEditor::showHeld(Row &row, bool isShown)
{
    if (!isShown || !row.usesHeld() || !codec::isPlainText(row.held->view())) {
        row.shown->wipe();
        return row.viewer->hide();
    }
    row.shown->show(row.held->clone());
    row.shown->setShown(true);
    QRect place(row.widget->mapToGlobal(QPoint(0, row.typed->geometry().bottom() + 2)),
                QSize(row.widget->width(), 1));
    row.viewer->setGeometry(place);
    row.viewer->show();
    // The number of lines follows from the width.
    place.setHeight(row.shown->sizeHint().height() + 2 * row.viewer->frameWidth());
    if (place.bottom() > row.widget->screen()->availableGeometry().bottom())
        place.moveBottom(row.typed->mapToGlobal(QPoint()).y() - 2);
    row.viewer->setGeometry(place);
}

void KeyValueEditor::setKeys(const QStringList &keys)
{
    wipe();
    for (const auto &row : m_rows)
        row->widget->deleteLater();
    m_rows.clear();
    for (const QString &key : keys)
        addRow(key);
    if (m_rows.empty())
        addRow();
}

void KeyValueEditor::addKeys(const QStringList &keys)
{
    removeUnusedRows();
    for (const QString &key : keys)
        showState(rowOf(key));
    setFocusProxy(m_rows.front()->key);
    focusMissingValue();
    Q_EMIT edited();
}

void KeyValueEditor::offerKeys(const QStringList &keys)
{
    // A reset would close the suggestions while the user chooses one.
    if (keys != m_offered->stringList())
        m_offered->setStringList(keys);
}

void KeyValueEditor::keepValues()
{
    for (const auto &row : m_rows) {
        row->keptKey = row->takesNoValue() ? QString() : row->key->text();
        if (row->is(Kind::Asked))
            row->keptAsk.emplace(row->key->text(), row->whom->ask());
        showState(*row);
    }
}

void KeyValueEditor::remove(Row &row)
{
    const auto at = std::find_if(m_rows.begin(), m_rows.end(),
                                 [&row](const auto &each) { return each.get() == &row; });
    row.widget->hide();
    if (row.isUnused())
        row.widget->deleteLater();
    else
        m_removed.push_back(std::move(*at));
    m_rows.erase(at);
    if (m_rows.empty())
        addRow();
    setFocusProxy(m_rows.front()->key);
    offerRestore();
    Q_EMIT edited();
}

void KeyValueEditor::restore()
{
    removeUnusedRows();
    const Row &row = *m_rows.emplace_back(std::move(m_removed.back()));
    m_removed.pop_back();
    std::sort(m_rows.begin(), m_rows.end(), [this](const auto &left, const auto &right) {
        return m_list->indexOf(left->widget) < m_list->indexOf(right->widget);
    });
    row.widget->show();
    row.key->setFocus();
    setFocusProxy(m_rows.front()->key);
    offerRestore();
    Q_EMIT edited();
}

void KeyValueEditor::offerRestore()
{
    m_restore->setVisible(!m_removed.empty());
    if (m_removed.empty())
        return;
    QString key = fontMetrics().elidedText(oneLine(m_removed.back()->key->text()), Qt::ElideRight,
                                           fontMetrics().averageCharWidth() * 18);
    m_restore->setText(key.isEmpty() ? tr("Restore key")
                                     : tr("Restore “%1”").arg(key.replace(u'&', u"&&"_s)));
}

void KeyValueEditor::hold(Row &row, core::SecretBytes value, const QString &origin)
{
    row.become(Kind::Value);
    row.typed->forget();
    row.typed->conceal();
    row.held = std::move(value);
    row.origin = origin;
    row.problem.clear();
    followValue(row);
}

void KeyValueEditor::release(Row &row)
{
    row.typed->forget();
    row.held.reset();
    showHeld(row, false);
    followValue(row);
}

void KeyValueEditor::askForFile(QWidget &parent, const QString &title,
                                const std::function<void(core::SecretBytes)> &use)
{
    auto *dialog = new QFileDialog(&parent, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    // The names of .env files begin with a dot.
    dialog->setFilter(dialog->filter() | QDir::Hidden);
    connect(dialog, &QFileDialog::fileSelected, &parent, [this, use](const QString &path) {
        auto content = readValueFile(path);
        if (!content)
            return Q_EMIT noticeRaised(content.error().message);
        use(std::move(*content));
    });
    dialog->open();
}

void KeyValueEditor::chooseFile(Row &row)
{
    askForFile(*row.widget, tr("Load value from file"), [this, &row](core::SecretBytes value) {
        hold(row, std::move(value), tr("from a file"));
    });
}

void KeyValueEditor::loadEnv()
{
    askForFile(*this, tr("Load .env file"), [this](const core::SecretBytes &content) {
        takeEnv(content.view(), EnvSource::File);
    });
}

void KeyValueEditor::pasteEnv()
{
    QString text = QGuiApplication::clipboard()->text();
    QByteArray utf8 = text.toUtf8();
    takeEnv({utf8.constData(), static_cast<std::size_t>(utf8.size())}, EnvSource::Clipboard);
    core::wipe(utf8);
    core::wipe(text);
}

void KeyValueEditor::takeEnv(std::string_view text, EnvSource source)
{
    client::EnvText read = client::envTextFrom(text);
    const bool isPasted = source == EnvSource::Clipboard;
    if (read.values.empty() && read.problems.isEmpty())
        return Q_EMIT noticeRaised(isPasted ? tr("The clipboard has no KEY=value lines.")
                                            : tr("The file has no KEY=value lines."));
    if (isPasted)
        offerToClear(static_cast<int>(read.values.size()));
    take(std::move(read.values), isPasted ? tr("pasted") : tr("from a file"));
    askForValues(read.refused);
    for (const client::RefusedKey &each : read.refused)
        read.problems.removeOne(each.problem);
    if (!read.problems.isEmpty())
        Q_EMIT noticeRaised(tr("These lines were left out:\n%1").arg(read.problems.join(u'\n')));
}

void KeyValueEditor::askForValues(const std::vector<client::RefusedKey> &keys)
{
    if (keys.empty())
        return;
    removeUnusedRows();
    for (const client::RefusedKey &each : keys) {
        Row &row = rowOf(each.key);
        row.problem = each.problem;
        row.keptKey.clear();
        // The pasted text is meant to replace an earlier value.
        row.become(Kind::Value);
        release(row);
    }
    focusMissingValue();
}

bool KeyValueEditor::focusMissingValue()
{
    const QStringList missing = keysWithoutValue();
    for (const auto &row : m_rows) {
        if (!missing.contains(row->key->text().trimmed()))
            continue;
        // The layout would show a new row later, and a hidden widget loses the focus.
        row->widget->show();
        row->typed->setFocus();
        return true;
    }
    return false;
}

void KeyValueEditor::offerToClear(int pasted)
{
    if (pasted > 0)
        m_clipboard->show(Tone::Warning,
                          tr("%1 pasted. Other programs can still read the clipboard.")
                              .arg(counted(pasted, tr("value"), tr("values"))),
                          tr("C&lear clipboard"));
}

void KeyValueEditor::removeUnusedRows()
{
    std::erase_if(m_rows, [](const auto &row) {
        if (!row->isUnused())
            return false;
        row->widget->deleteLater();
        return true;
    });
}

KeyValueEditor::Row &KeyValueEditor::rowOf(const QString &key)
{
    const auto same = std::find_if(m_rows.begin(), m_rows.end(),
                                   [&key](const auto &row) { return row->key->text() == key; });
    if (same != m_rows.end())
        return **same;
    addRow(key);
    return *m_rows.back();
}

void KeyValueEditor::take(std::vector<client::PatchValue> values, const QString &origin)
{
    removeUnusedRows();
    for (client::PatchValue &value : values) {
        Row &row = rowOf(value.keyName);
        if (value.generate) {
            row.become(Kind::Random);
            row.wanted->setWanted(*value.generate);
        } else if (value.isRemoved) {
            row.become(Kind::Removed);
        } else {
            hold(row, std::move(value.value), origin);
        }
    }
    if (m_rows.empty())
        addRow();
    setFocusProxy(m_rows.front()->key);
}

core::SecretBytes KeyValueEditor::valueOf(const Row &row)
{
    if (row.usesHeld())
        return row.held->clone();
    QByteArray utf8 = row.typed->text().toUtf8();
    return core::SecretBytes::takeFrom(utf8);
}

void KeyValueEditor::followValue(Row &row)
{
    showState(row);
    Q_EMIT edited();
}

void KeyValueEditor::showState(Row &row)
{
    const bool isRandom = row.is(Kind::Random);
    if (isRandom)
        row.typed->setPlaceholderText(tr("Made by the agent"));
    else if (row.is(Kind::Removed))
        row.typed->setPlaceholderText(tr("Will be removed"));
    else if (row.is(Kind::Asked))
        row.typed->setPlaceholderText(tr("Somebody enters it"));
    else if (row.held)
        row.typed->setPlaceholderText(u"%1, %2"_s.arg(
            counted(static_cast<int>(row.held->size()), tr("byte"), tr("bytes")), row.origin));
    else
        row.typed->setPlaceholderText(row.usesKept() ? tr("As requested before") : tr("New value"));
    row.typed->setToolTip(
        row.held ? tr("Type to replace the value. It returns if you delete your text.")
                 : tr("New value of the key. Wiped from this computer when it is sent."));
    const core::SecretBytes value = valueOf(row);
    const bool isUntouched = value.isEmpty() && !row.usesHeld();
    const QStringList hints = isUntouched ? QStringList() : codec::valueHints(value);
    const bool isMarked = isUntouched && !row.takesNoValue() && !row.problem.isEmpty();
    if (isMarked)
        row.hints->setText(row.problem);
    else
        row.hints->setText(hints.isEmpty() ? QString() : tr("Note: %1").arg(hints.join(u", "_s)));
    row.hints->setVisible(!row.hints->text().isEmpty());
    row.typed->setAccessibleDescription(row.hints->text());
    const QString tone = isMarked ? u"bad"_s : QString();
    setTone(*row.typed, tone);
    setTone(*row.hints, tone);
}

QStringList KeyValueEditor::keys() const
{
    QStringList names;
    for (const auto &row : m_rows) {
        if (!row->key->text().isEmpty())
            names.append(row->key->text());
    }
    return names;
}

core::Result<std::vector<client::PatchValue>> KeyValueEditor::values() const
{
    std::vector<client::PatchValue> all;
    std::set<QString> names;
    for (const auto &row : m_rows) {
        const QString name = row->usesKept() ? row->keptKey : row->key->text().trimmed();
        core::SecretBytes value = valueOf(*row);
        const bool isRandom = row->is(Kind::Random);
        if (name.isEmpty() && value.isEmpty() && !row->held && !row->takesNoValue())
            continue;
        if (name.isEmpty())
            return core::failure(core::ErrorCode::InvalidValue,
                                 tr("Enter a name for every value."));
        if (!names.insert(name).second)
            return core::failure(core::ErrorCode::InvalidValue,
                                 tr("The key %1 is listed twice.").arg(name));
        all.push_back({.keyName = name,
                       .value = std::move(value),
                       .generate = isRandom ? std::optional(row->wanted->wanted()) : std::nullopt,
                       .isKept = row->usesKept() || row->keepsAsk(),
                       .isRemoved = row->is(Kind::Removed),
                       .ask = row->is(Kind::Asked) && !row->keepsAsk()
                                  ? std::optional(row->whom->ask())
                                  : std::nullopt});
    }
    if (all.empty())
        return core::failure(core::ErrorCode::InvalidValue, tr("Add at least one key."));
    return all;
}

QStringList KeyValueEditor::keysWithoutValue() const
{
    QStringList names;
    for (const auto &row : m_rows) {
        // A pasted value or a file may be empty too.
        const bool isMissing = !row->takesNoValue() && !row->usesKept() && valueOf(*row).isEmpty();
        if (!row->key->text().trimmed().isEmpty() && isMissing)
            names.append(row->key->text().trimmed());
    }
    return names;
}

void KeyValueEditor::wipe()
{
    for (const auto &row : std::exchange(m_removed, {})) {
        release(*row);
        row->widget->deleteLater();
    }
    offerRestore();
    for (const auto &row : m_rows)
        release(*row);
}

void KeyValueEditor::forget()
{
    std::vector<Row *> filled;
    for (const auto &row : m_rows) {
        if (row->usesHeld() || !row->typed->text().isEmpty())
            filled.push_back(row.get());
    }
    wipe();
    for (Row *row : filled) {
        // The user wanted another value than the kept one.
        row->keptKey.clear();
        row->typed->setPlaceholderText(tr("Wiped when locked"));
    }
}

} // namespace sb::console

#include "moc_key_value_editor.cpp"
