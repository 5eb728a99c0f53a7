// The part of KeyValueEditor for keys without a value of the user: random, asked for, or removed.
#include "console/requests/submit/key_value_row.h"

#include <QWheelEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// The wheel scrolls the form. It must not turn a new value into a removal.
class KindList final : public QComboBox
{
public:
    using QComboBox::QComboBox;

protected:
    void wheelEvent(QWheelEvent *event) override { event->ignore(); }
};

} // namespace

void KeyValueEditor::addKinds(Row &row)
{
    row.kinds = new KindList(row.widget);
    row.kinds->setObjectName(u"kind"_s);
    row.kinds->setAccessibleName(tr("Source of the value"));
    row.kinds->setToolTip(tr("Who gives this key its value, or whether the key is removed"));
    for (const auto &[text, tip] :
         {std::pair(tr("Enter"), tr("You type or paste the value")),
          std::pair(tr("Random"), tr("The agent makes the value. Nobody else sees it")),
          std::pair(tr("Ask"), tr("A colleague or somebody with a link enters the value")),
          std::pair(tr("Remove"), tr("The agent removes this key from the secret")),
          std::pair(tr("File…"), tr("Uses the whole content of a file, unchanged"))}) {
        row.kinds->addItem(text);
        row.kinds->setItemData(row.kinds->count() - 1, tip, Qt::ToolTipRole);
    }
    row.wanted = new RandomValueFields(row.widget);
    row.wanted->hide();
    row.whom = new AskFields(row.widget);
    row.whom->hide();
    connect(row.wanted, &RandomValueFields::edited, this, &KeyValueEditor::edited);
    connect(row.whom, &AskFields::edited, this, &KeyValueEditor::edited);
    connect(row.kinds, &QComboBox::currentIndexChanged, this, [this, &row] { followKind(row); });
}

void KeyValueEditor::followKind(Row &row)
{
    if (row.is(Kind::File)) {
        row.become(Kind::Value);
        return chooseFile(row);
    }
    // Choosing “Enter” again brings the value back.
    if (row.takesNoValue() && !row.typed->text().isEmpty()) {
        row.held = row.typed->take();
        row.origin = tr("typed");
    }
    row.typed->setEnabled(!row.takesNoValue());
    row.wanted->setVisible(row.is(Kind::Random));
    row.whom->setVisible(row.is(Kind::Asked));
    followValue(row);
}

void KeyValueEditor::setGenerated(const QJsonObject &values)
{
    for (const auto &row : m_rows) {
        const QJsonValue value = values.value(row->key->text());
        if (!value.isObject())
            continue;
        row->become(Kind::Random);
        row->wanted->setWanted({.length = value.toObject().value("length"_L1).toInt(32),
                                .alphabet = value.toObject().value("alphabet"_L1).toString()});
    }
}

QJsonObject KeyValueEditor::generated() const
{
    QJsonObject values;
    for (const auto &row : m_rows) {
        const api::GeneratedValue wanted = row->wanted->wanted();
        if (row->is(Kind::Random))
            values.insert(row->key->text(), QJsonObject{{u"length"_s, wanted.length},
                                                        {u"alphabet"_s, wanted.alphabet}});
    }
    return values;
}

void KeyValueEditor::setRemoved(const QStringList &keys)
{
    for (const auto &row : m_rows) {
        if (keys.contains(row->key->text()))
            row->become(Kind::Removed);
    }
}

QStringList KeyValueEditor::removed() const
{
    QStringList names;
    for (const auto &row : m_rows) {
        if (row->is(Kind::Removed))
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
        row->become(Kind::Asked);
        row->whom->setAsk({.email = value[u"email"].toString(), .note = value[u"note"].toString()});
    }
}

QJsonObject KeyValueEditor::asked() const
{
    QJsonObject values;
    for (const auto &row : m_rows) {
        const api::ValueAsk ask = row->whom->ask();
        if (row->is(Kind::Asked))
            values.insert(row->key->text(),
                          QJsonObject{{u"email"_s, ask.email}, {u"note"_s, ask.note}});
    }
    return values;
}

} // namespace sb::console
