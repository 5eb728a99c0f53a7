// The part of KeyValueEditor for keys without a value of the user: random, asked for, or removed.
#include "console/look/icon.h"
#include "console/widgets/key_value_row.h"

namespace sb::console {

using namespace Qt::StringLiterals;

void KeyValueEditor::addRandom(Row &row)
{
    row.random = new QToolButton(row.widget);
    row.random->setObjectName(u"random"_s);
    row.random->setIcon(icon(u"random"_s));
    row.random->setCheckable(true);
    row.random->setAccessibleName(tr("Random value"));
    row.random->setToolTip(tr("The agent makes the value and writes it. Nobody else sees it."));
    row.wanted = new RandomValueFields(row.widget);
    row.wanted->hide();
    watchKind(row, *row.random);
    connect(row.wanted, &RandomValueFields::edited, this, &KeyValueEditor::edited);
}

void KeyValueEditor::addRemoval(Row &row)
{
    row.removal = new QToolButton(row.widget);
    row.removal->setObjectName(u"removal"_s);
    row.removal->setIcon(icon(u"erase"_s));
    row.removal->setCheckable(true);
    row.removal->setAccessibleName(tr("Remove from secret"));
    row.removal->setToolTip(tr("The agent removes this key and its value from the secret"));
    watchKind(row, *row.removal);
}

void KeyValueEditor::addAsk(Row &row)
{
    row.ask = new QToolButton(row.widget);
    row.ask->setObjectName(u"ask"_s);
    row.ask->setIcon(icon(u"user"_s));
    row.ask->setCheckable(true);
    row.ask->setAccessibleName(tr("Ask somebody else"));
    row.ask->setToolTip(
        tr("A colleague or somebody with a link enters the value. You do not see it."));
    row.whom = new AskFields(row.widget);
    row.whom->hide();
    watchKind(row, *row.ask);
    connect(row.whom, &AskFields::edited, this, &KeyValueEditor::edited);
}

void KeyValueEditor::watchKind(Row &row, QToolButton &kind)
{
    connect(&kind, &QToolButton::toggled, this, [this, &row, &kind](bool isChecked) {
        if (isChecked)
            row.uncheckKindsBut(&kind);
        followKind(row);
    });
}

void KeyValueEditor::followKind(Row &row)
{
    // The next click on the button brings the value back.
    if (row.takesNoValue() && !row.typed->text().isEmpty()) {
        row.held = row.typed->take();
        row.origin = tr("typed");
    }
    row.typed->setEnabled(!row.takesNoValue());
    row.file->setEnabled(!row.takesNoValue());
    row.wanted->setVisible(row.random->isChecked());
    row.whom->setVisible(row.ask->isChecked());
    followValue(row);
}

void KeyValueEditor::setGenerated(const QJsonObject &values)
{
    for (const auto &row : m_rows) {
        const QJsonValue value = values.value(row->key->text());
        if (!value.isObject())
            continue;
        row->random->setChecked(true);
        row->wanted->setWanted({.length = value.toObject().value("length"_L1).toInt(32),
                                .alphabet = value.toObject().value("alphabet"_L1).toString()});
    }
}

QJsonObject KeyValueEditor::generated() const
{
    QJsonObject values;
    for (const auto &row : m_rows) {
        const api::GeneratedValue wanted = row->wanted->wanted();
        if (row->random->isChecked())
            values.insert(row->key->text(), QJsonObject{{u"length"_s, wanted.length},
                                                        {u"alphabet"_s, wanted.alphabet}});
    }
    return values;
}

void KeyValueEditor::setRemoved(const QStringList &keys)
{
    for (const auto &row : m_rows)
        row->removal->setChecked(keys.contains(row->key->text()));
}

QStringList KeyValueEditor::removed() const
{
    QStringList names;
    for (const auto &row : m_rows) {
        if (row->removal->isChecked())
            names.append(row->key->text());
    }
    return names;
}

void KeyValueEditor::setAsked(const QJsonObject &values)
{
    for (const auto &row : m_rows) {
        const QJsonValue value = values.value(row->key->text());
        if (!value.isObject())
            continue;
        row->ask->setChecked(true);
        row->whom->setAsk({.email = value[u"email"].toString(), .note = value[u"note"].toString()});
    }
}

QJsonObject KeyValueEditor::asked() const
{
    QJsonObject values;
    for (const auto &row : m_rows) {
        const api::ValueAsk ask = row->whom->ask();
        if (row->ask->isChecked())
            values.insert(row->key->text(),
                          QJsonObject{{u"email"_s, ask.email}, {u"note"_s, ask.note}});
    }
    return values;
}

} // namespace sb::console
