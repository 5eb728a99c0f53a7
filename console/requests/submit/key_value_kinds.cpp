// The part of KeyValueEditor for keys without a value of the user: random, asked for, or removed.
#include "console/requests/submit/key_value_row.h"
#include "console/style/icon.h"

namespace sb::console {

using namespace Qt::StringLiterals;

void KeyValueEditor::addRandom(Row &row)
{
    row.random = addKind(row, u"random"_s, u"random"_s, tr("Random value"),
                         tr("The agent makes the value and writes it. Nobody else sees it."));
    row.wanted = new RandomValueFields(row.widget);
    row.wanted->hide();
    connect(row.wanted, &RandomValueFields::edited, this, &KeyValueEditor::edited);
}

void KeyValueEditor::addRemoval(Row &row)
{
    row.removal = addKind(row, u"removal"_s, u"erase"_s, tr("Remove from secret"),
                          tr("The agent removes this key and its value from the secret"));
}

void KeyValueEditor::addAsk(Row &row)
{
    row.ask =
        addKind(row, u"ask"_s, u"user"_s, tr("Ask somebody else"),
                tr("A colleague or somebody with a link enters the value. You do not see it."));
    row.whom = new AskFields(row.widget);
    row.whom->hide();
    connect(row.whom, &AskFields::edited, this, &KeyValueEditor::edited);
}

QToolButton *KeyValueEditor::addKind(Row &row, const QString &name, const QString &iconName,
                                     const QString &label, const QString &tip)
{
    auto *kind = new QToolButton(row.widget);
    kind->setObjectName(name);
    kind->setIcon(icon(iconName));
    kind->setCheckable(true);
    kind->setAccessibleName(label);
    kind->setToolTip(tip);
    connect(kind, &QToolButton::toggled, this, [this, &row, kind](bool isChecked) {
        if (isChecked)
            row.uncheckKindsBut(kind);
        followKind(row);
    });
    return kind;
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
