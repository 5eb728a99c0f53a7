#include "console/requests/fields/key_value_editor.h"

#include "console/requests/fields/value_file.h"
#include "console/requests/fields/value_question.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "shared/api/provider_types.h"
#include "shared/client/env_text.h"

#include <algorithm>
#include <set>

#include <QAbstractItemView>
#include <QClipboard>
#include <QGuiApplication>

namespace sb::console {

using namespace Qt::StringLiterals;

KeyValueEditor::KeyValueEditor(QWidget *parent) : KeyCard(parent)
{
    m_add = addLink({.name = u"addKey"_s,
                     .text = tr("New &key"),
                     .run = [this] { addRow({}).setFocus(); },
                     .what = tr("Add a key that is not listed")});
    m_add->setIcon(icon(u"add"_s, Tone::Info));
    m_restore = addLink({.name = u"restoreKey"_s,
                         .run = [this] { restore(); },
                         .what = tr("Restore the last key you removed, along with its value")});
    m_clipboard->setObjectName(u"clipboard"_s);
    connect(m_clipboard, &Banner::actionTriggered, this,
            [] { QGuiApplication::clipboard()->clear(); });
    // Hide the offer whenever the clipboard changes, so that it can't clear something else that the
    // user copied.
    connect(QGuiApplication::clipboard(), &QClipboard::dataChanged, m_clipboard, &Banner::hide);
    m_completer->setCaseSensitivity(Qt::CaseInsensitive);
    m_completer->setFilterMode(Qt::MatchContains);
    m_completer->popup()->setAccessibleName(tr("Keys in the secret"));
    completeRows();
}

void KeyValueEditor::shorten()
{
    m_add->setText(tr("Other key"));
    m_maxListed = 6;
}

KeyRow &KeyValueEditor::addRow(const QString &key)
{
    auto *row = new KeyRow(key, *m_completer, this);
    addLine(*row);
    m_rows.push_back(row);
    showImpliedKey();
    connect(row, &KeyRow::edited, this, &KeyValueEditor::edited);
    connect(row, &KeyRow::named, this, &KeyValueEditor::completeRows);
    connect(row, &KeyRow::noticeRaised, this, &KeyValueEditor::noticeRaised);
    connect(row, &KeyRow::removalWanted, this, [this, row] { remove(*row); });
    return *row;
}

KeyRow &KeyValueEditor::rowOf(const QString &key)
{
    const auto same = std::ranges::find(m_rows, key, &KeyRow::name);
    return same == m_rows.end() ? addRow(key) : **same;
}

void KeyValueEditor::dropRows(const std::function<bool(const KeyRow &)> &isDropped)
{
    std::erase_if(m_rows, [&](KeyRow *row) {
        if (!isDropped(*row))
            return false;
        row->disconnect(this);
        row->wipe();
        row->hide();
        row->deleteLater();
        return true;
    });
}

void KeyValueEditor::completeRows()
{
    // Block signals, because none of this changes the request.
    const QSignalBlocker quiet(this);
    const auto knownOf = [this](const KeyRow &row) {
        const auto found = std::ranges::find(m_known, row.name(), &api::SecretKey::name);
        return found == m_known.end() ? nullptr : &*found;
    };
    const QStringList changed = keys();
    dropRows([&](const KeyRow &row) {
        return row.is(Kind::Unchanged) && (!knownOf(row) || changed.contains(row.name()));
    });
    for (KeyRow *row : m_rows) {
        if (!row->isBeingNamed())
            row->setKnown(knownOf(*row));
    }
    for (std::size_t at = 0; at < std::min(m_known.size(), m_maxListed); ++at) {
        if (changed.contains(m_known[at].name))
            continue;
        KeyRow &row = rowOf(m_known[at].name);
        row.setKnown(&m_known[at]);
        row.become(Kind::Unchanged);
    }
    if (m_rows.empty())
        addRow({});
    setFocusProxy(m_rows.front());
    showImpliedKey();
}

void KeyValueEditor::implyValueKey(bool isImplied)
{
    if (std::exchange(m_impliesValueKey, isImplied) == isImplied)
        return;
    showImpliedKey();
    if (std::ranges::any_of(
            m_rows, [](const KeyRow *row) { return row->name().isEmpty() && !row->isBlank(); }))
        Q_EMIT edited();
}

bool KeyValueEditor::mayStayUnnamed(const KeyRow &row) const
{
    return m_impliesValueKey && !row.is(Kind::Removed) &&
           std::ranges::all_of(m_rows, [&row](const KeyRow *other) {
               return other == &row || other->is(Kind::Unchanged) || other->isBlank();
           });
}

void KeyValueEditor::showImpliedKey()
{
    for (KeyRow *row : m_rows)
        row->showImpliedName(mayStayUnnamed(*row) ? api::valueKey.toString() : QString());
}

QString KeyValueEditor::keyOf(const KeyRow &row) const
{
    const bool isImplied = row.name().isEmpty() && !row.isBlank() && mayStayUnnamed(row);
    return isImplied ? api::valueKey.toString() : row.name();
}

bool KeyValueEditor::usesImpliedKey() const
{
    return std::ranges::any_of(m_rows,
                               [this](const KeyRow *row) { return keyOf(*row) != row->name(); });
}

void KeyValueEditor::setKeys(const QStringList &keys)
{
    wipe();
    dropRows([](const KeyRow &) { return true; });
    for (const QString &key : keys)
        addRow(key);
    completeRows();
    Q_EMIT edited();
}

void KeyValueEditor::offerKeys(const std::vector<api::SecretKey> &known)
{
    // Skip an unchanged list, because resetting the model would close the suggestions while the
    // user is choosing one.
    if (std::exchange(m_known, known) == known)
        return;
    QStringList names;
    std::ranges::transform(known, std::back_inserter(names), &api::SecretKey::name);
    m_offered->setStringList(names);
    // Keep a blank row that has the focus, so that the next keystroke doesn't go to another field.
    dropRows([this](const KeyRow &row) {
        return row.isBlank() && !row.isAncestorOf(window()->focusWidget());
    });
    completeRows();
}

void KeyValueEditor::keepValues()
{
    std::ranges::for_each(m_rows, &KeyRow::keepRequested);
}

void KeyValueEditor::setGenerated(const QJsonObject &values)
{
    for (KeyRow *row : m_rows) {
        const QJsonValue value = values.value(row->name());
        if (!value.isObject())
            continue;
        row->become(Kind::Random);
        row->random().setWanted({.length = value.toObject().value("length"_L1).toInt(32),
                                 .alphabet = value.toObject().value("alphabet"_L1).toString()});
    }
}

QJsonObject KeyValueEditor::generated() const
{
    QJsonObject values;
    for (KeyRow *row : m_rows) {
        const api::GeneratedValue wanted = row->random().wanted();
        if (row->is(Kind::Random))
            values.insert(keyOf(*row), QJsonObject{{u"length"_s, wanted.length},
                                                   {u"alphabet"_s, wanted.alphabet}});
    }
    return values;
}

void KeyValueEditor::setRemoved(const QStringList &keys)
{
    for (KeyRow *row : m_rows) {
        if (keys.contains(row->name()))
            row->become(Kind::Removed);
    }
}

QStringList KeyValueEditor::removed() const
{
    QStringList names;
    for (KeyRow *row : m_rows) {
        if (row->is(Kind::Removed))
            names.append(row->name());
    }
    return names;
}

void KeyValueEditor::setAsked(const QJsonObject &values)
{
    for (KeyRow *row : m_rows) {
        const QJsonValue value = values.value(row->name());
        if (!value.isObject())
            continue;
        row->become(Kind::Asked);
        row->whom().setAsk(
            {.email = value[u"email"].toString(), .note = value[u"note"].toString()});
    }
}

QJsonObject KeyValueEditor::asked() const
{
    QJsonObject values;
    for (KeyRow *row : m_rows) {
        const api::ValueAsk ask = row->whom().ask();
        if (row->is(Kind::Asked))
            values.insert(keyOf(*row), QJsonObject{{u"email"_s, ask.email}, {u"note"_s, ask.note}});
    }
    return values;
}

void KeyValueEditor::remove(KeyRow &row)
{
    row.hide();
    if (row.isBlank())
        row.deleteLater();
    else
        m_removed.push_back(&row);
    std::erase(m_rows, &row);
    completeRows();
    offerRestore();
    Q_EMIT edited();
}

void KeyValueEditor::restore()
{
    dropRows(&KeyRow::isBlank);
    KeyRow *row = m_rows.emplace_back(m_removed.back());
    m_removed.pop_back();
    std::ranges::sort(m_rows, {},
                      [](const KeyRow *each) { return each->parent()->children().indexOf(each); });
    row->show();
    completeRows();
    // If the key is filled in, the user types the value next, which must not end up in the name.
    if (row->is(Kind::Value) && !row->name().isEmpty())
        row->focusValue();
    else
        row->setFocus();
    offerRestore();
    Q_EMIT edited();
}

void KeyValueEditor::offerRestore()
{
    m_restore->setVisible(!m_removed.empty());
    if (m_removed.empty())
        return;
    QString key = fontMetrics().elidedText(oneLine(m_removed.back()->name()), Qt::ElideRight,
                                           fontMetrics().averageCharWidth() * 18);
    m_restore->setText(key.isEmpty() ? tr("Restore key")
                                     : tr("Restore “%1”").arg(key.replace(u'&', u"&&"_s)));
}

void KeyValueEditor::loadEnv()
{
    askForValueFile(*this, tr("Load .env file"), [this](const auto &content) {
        if (!content)
            return Q_EMIT noticeRaised(content.error().message);
        takeEnv(content->view(), EnvSource::File);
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
    if (isPasted && !read.values.empty())
        m_clipboard->showMessage(
            Tone::Warning,
            tr("%1 pasted. Other programs can still read the clipboard.")
                .arg(counted(static_cast<int>(read.values.size()), tr("value"), tr("values"))),
            tr("C&lear clipboard"));
    QStringList imported;
    std::ranges::transform(read.values, std::back_inserter(imported), &client::PatchValue::keyName);
    take(std::move(read.values), isPasted ? tr("pasted") : tr("from a file"));
    for (const QString &key : imported)
        rowOf(key).markImported();
    for (const client::RefusedKey &each : read.refused) {
        rowOf(each.key).askForValue(each.fieldHint);
        read.problems.removeOne(each.problem);
    }
    if (!read.refused.empty()) {
        dropRows(&KeyRow::isBlank);
        completeRows();
        focusRefusedValue();
    }
    if (!read.problems.isEmpty())
        Q_EMIT noticeRaised(tr("These lines were skipped:\n%1").arg(read.problems.join(u'\n')));
}

void KeyValueEditor::take(std::vector<client::PatchValue> values, const QString &origin)
{
    dropRows(&KeyRow::isBlank);
    for (client::PatchValue &value : values) {
        KeyRow &row = rowOf(value.keyName);
        if (value.generate) {
            row.become(Kind::Random);
            row.random().setWanted(*value.generate);
        } else if (value.isRemoved) {
            row.become(Kind::Removed);
        } else {
            row.hold(std::move(value.value), origin);
        }
    }
    completeRows();
}

bool KeyValueEditor::focusMissingValue()
{
    const auto missing = std::ranges::find_if(m_rows, &KeyRow::lacksValue);
    if (missing != m_rows.end())
        (*missing)->focusValue();
    return missing != m_rows.end();
}

bool KeyValueEditor::focusFirstValue()
{
    const auto first = std::ranges::find_if(
        m_rows, [](const KeyRow *row) { return row->is(Kind::Value) && !row->isBlank(); });
    if (first != m_rows.end())
        (*first)->focusValue();
    return first != m_rows.end();
}

bool KeyValueEditor::focusRefusedValue()
{
    const auto refused = std::ranges::find_if(m_rows, &KeyRow::isRefused);
    if (refused != m_rows.end())
        (*refused)->focusValue();
    return refused != m_rows.end();
}

bool KeyValueEditor::focusDoubtfulValue()
{
    const auto doubtful = std::ranges::find_if(m_rows, [this](const KeyRow *row) {
        if (!row->is(Kind::Value) || row->isBlank())
            return false;
        const client::PatchValue entered = row->value();
        return !entered.isKept && !valueProblems(keyOf(*row), entered.value).isEmpty();
    });
    if (doubtful != m_rows.end())
        (*doubtful)->focusValue();
    return doubtful != m_rows.end();
}

QStringList KeyValueEditor::keys() const
{
    QStringList names;
    for (KeyRow *row : m_rows) {
        if (!row->is(Kind::Unchanged) && !keyOf(*row).isEmpty())
            names.append(keyOf(*row));
    }
    return names;
}

QStringList KeyValueEditor::importedKeys() const
{
    QStringList names;
    for (KeyRow *row : m_rows) {
        if (row->isImported())
            names.append(keyOf(*row));
    }
    return names;
}

core::Result<std::vector<client::PatchValue>> KeyValueEditor::values() const
{
    std::vector<client::PatchValue> all;
    std::set<QString> names;
    for (KeyRow *row : m_rows) {
        if (row->is(Kind::Unchanged) || row->isBlank())
            continue;
        const QString name = keyOf(*row);
        if (name.isEmpty())
            return core::failure(core::ErrorCode::InvalidValue,
                                 tr("Enter a key name for each value."));
        if (!names.insert(name).second)
            return core::failure(core::ErrorCode::InvalidValue,
                                 tr("The key %1 is listed twice.").arg(name));
        if (row->isRefused())
            return core::failure(
                core::ErrorCode::InvalidValue,
                tr("Could not read the line for %1. Enter its value, or leave the key out.")
                    .arg(name));
        all.push_back(row->value());
        all.back().keyName = name;
    }
    if (all.empty() && m_impliesValueKey)
        return core::failure(core::ErrorCode::InvalidValue, tr("Enter the new value."));
    if (all.empty())
        return core::failure(core::ErrorCode::InvalidValue,
                             m_known.empty() ? tr("Add at least one key.")
                                             : tr("Change at least one key, or add a new one."));
    return all;
}

QStringList KeyValueEditor::keysWithoutValue() const
{
    QStringList names;
    for (KeyRow *row : m_rows) {
        if (row->lacksValue())
            names.append(row->name());
    }
    return names;
}

void KeyValueEditor::wipe()
{
    dropRemoved();
    std::ranges::for_each(m_rows, &KeyRow::wipe);
}

void KeyValueEditor::forget()
{
    dropRemoved();
    std::ranges::for_each(m_rows, &KeyRow::forget);
}

void KeyValueEditor::dropRemoved()
{
    for (KeyRow *row : std::exchange(m_removed, {})) {
        row->wipe();
        row->deleteLater();
    }
    offerRestore();
}

} // namespace sb::console

#include "moc_key_value_editor.cpp"
