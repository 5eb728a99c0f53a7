#include "console/policies/conditions_editor.h"

#include "console/forms/chosen_value.h"
#include "console/policies/line_buttons.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/scope_text.h"
#include "shared/api/provider_types.h"
#include "shared/core/uuid_text.h"

#include <QBoxLayout>
#include <QCompleter>
#include <QLineEdit>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView pathCondition("secret_ref_prefix");

QString labelOfCondition(const QString &key)
{
    return key == pathCondition ? tr("Path") : labelOfBound(key);
}

/// Returns the choices for a condition, as pairs of label and value.
std::vector<std::pair<QString, QString>> conditionValues(const QString &key,
                                                         const NameDirectory &names)
{
    if (key == "environment_type"_L1)
        return stages();
    if (key == "environment"_L1)
        return names.environmentChoices();
    if (key == "type"_L1)
        return {{tr("Change"), u"patch"_s}, {tr("Read"), u"read"_s}};
    std::vector<std::pair<QString, QString>> values;
    if (key == "provider_type"_L1) {
        for (const api::ProviderType &type : api::providerTypes)
            values.emplace_back(type.label.toString(), type.name.toString());
    } else if (key == "project_id"_L1) {
        for (const auto &[id, name] : names.entries(NameDirectory::Kind::Projects))
            values.emplace_back(name, core::toText(id));
    }
    return values;
}

} // namespace

ConditionsEditor::ConditionsEditor(NameDirectory &names, QWidget *parent)
    : QWidget(parent), m_names(names),
      m_add(makeLineAdder({u"addCondition"_s, tr("Add condition"), [this] { addCondition(); },
                           tr("A request must meet every condition")},
                          parent)),
      m_everywhere(
          makeLabel(TextRole::Muted, tr("Any request not matched by an earlier rule"), this))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    column->addWidget(m_everywhere);
    m_everywhere->setMinimumHeight(scaled(32));
    followLines();
    connect(&names, &NameDirectory::changed, this, [this] {
        for (const Line &line : m_lines) {
            // Skip fields without choices, because refilling the list would move the cursor while
            // the user is typing a path.
            if (!conditionValues(line.key, m_names).empty())
                offerValues(line, chosenValue(*line.value));
        }
    });
    names.refresh(NameDirectory::Kind::Projects);
    names.refresh(NameDirectory::Kind::Environments);
}

QStringList ConditionsEditor::freeKeys(const QString &own) const
{
    QStringList keys{pathCondition,     u"environment_type"_s, u"project_id"_s, u"environment"_s,
                     u"cluster_name"_s, u"provider_type"_s,    u"kv_mount"_s,   u"type"_s};
    for (const Line &line : m_lines) {
        if (line.key != own)
            keys.removeOne(line.key);
    }
    // Keep an unknown key, because a newer server may support more keys.
    if (!own.isEmpty() && !keys.contains(own))
        keys.append(own);
    return keys;
}

void ConditionsEditor::addCondition()
{
    addLine(freeKeys().constFirst(), {});
    m_lines.back().value->setFocus();
    followLines();
    Q_EMIT edited();
}

void ConditionsEditor::addLine(const QString &key, const QString &value)
{
    auto *widget = new QWidget(this);
    Line &line = m_lines.emplace_back(Line{.key = key,
                                           .widget = widget,
                                           .keys = new QComboBox(widget),
                                           .verb = makeLabel(TextRole::Muted, {}, widget),
                                           .value = new QComboBox(widget)});
    line.keys->setObjectName(u"conditionKey"_s);
    line.keys->setAccessibleName(tr("Condition"));
    line.keys->setToolTip(tr("The part of the request to check"));
    line.keys->setFixedWidth(scaled(170));
    line.value->setToolTip(tr("The rule only matches requests with this value"));
    line.value->setInsertPolicy(QComboBox::NoInsert);
    line.value->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    const auto remove = [this, &line] {
        removeLine(line);
        followLines();
        setFocus();
        Q_EMIT edited();
    };
    auto *row = new QHBoxLayout(widget);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing::one);
    row->addWidget(line.keys);
    row->addWidget(line.verb);
    row->addWidget(line.value, 1);
    row->addWidget(makeLineRemover({u"removeCondition"_s, tr("Remove condition"), remove,
                                    tr("The rule will match more requests")},
                                   widget));
    showKey(line, value);
    layout()->addWidget(widget);
    widget->show();
    connect(line.value, &QComboBox::currentTextChanged, this, &ConditionsEditor::edited);
    connect(line.keys, &QComboBox::currentIndexChanged, this, [this, &line] {
        line.key = line.keys->currentData().toString();
        showKey(line, {});
        followLines();
        Q_EMIT edited();
    });
}

void ConditionsEditor::removeLine(const Line &line)
{
    // Deleted later, because its button is still handling the click.
    QWidget *widget = line.widget;
    line.keys->disconnect(this);
    widget->hide();
    widget->deleteLater();
    m_lines.remove_if([widget](const Line &each) { return each.widget == widget; });
}

void ConditionsEditor::showKey(const Line &line, const QString &value)
{
    static const QStringList closed{u"environment_type"_s, u"provider_type"_s, u"type"_s};
    const QSignalBlocker quiet(line.value);
    const bool isPath = line.key == pathCondition;
    line.verb->setText(isPath ? tr("starts with") : tr("is"));
    line.value->setObjectName(line.key);
    line.value->setAccessibleName(labelOfBound(line.key));
    line.value->setEditable(!closed.contains(line.key));
    line.value->setPlaceholderText(line.value->isEditable() ? QString() : tr("Choose"));
    if (QLineEdit *text = line.value->lineEdit()) {
        text->setPlaceholderText(isPath ? tr("For example, shop/prod/") : tr("Name"));
        line.value->completer()->setCompletionMode(QCompleter::PopupCompletion);
        line.value->completer()->setFilterMode(Qt::MatchContains);
    }
    offerValues(line, value);
}

void ConditionsEditor::offerValues(const Line &line, const QString &value)
{
    QComboBox &list = *line.value;
    const QSignalBlocker quiet(list);
    list.clear();
    for (const auto &[text, each] : conditionValues(line.key, m_names))
        list.addItem(text, each);
    if (!list.isEditable() && !value.isEmpty() && list.findData(value) < 0)
        list.addItem(value, value);
    list.setCurrentIndex(list.findData(value));
    if (list.currentIndex() < 0)
        list.setEditText(value);
    list.setProperty("plain", list.count() == 0);
    restyle(list);
}

void ConditionsEditor::followLines()
{
    for (const Line &line : m_lines) {
        const QSignalBlocker quiet(line.keys);
        line.keys->clear();
        for (const QString &key : freeKeys(line.key))
            line.keys->addItem(labelOfCondition(key), key);
        line.keys->setCurrentIndex(line.keys->findData(line.key));
    }
    m_everywhere->setVisible(m_lines.empty());
    m_add->setEnabled(!freeKeys().isEmpty());
    setFocusProxy(m_lines.empty() ? static_cast<QWidget *>(m_add) : m_lines.back().value);
}

void ConditionsEditor::setValue(const api::Selector &selector)
{
    if (selector != value()) {
        while (!m_lines.empty())
            removeLine(m_lines.back());
        for (const auto &[key, text] : selector)
            addLine(key, text);
    }
    followLines();
}

api::Selector ConditionsEditor::value() const
{
    api::Selector selector;
    for (const Line &line : m_lines) {
        if (const QString text = chosenValue(*line.value); !text.isEmpty())
            selector[line.key] = text;
    }
    return selector;
}

QString ConditionsEditor::problem() const
{
    for (const Line &line : m_lines) {
        const QString text = chosenValue(*line.value);
        if (text.isEmpty())
            return tr("Fill in the “%1” condition, or remove it.").arg(labelOfCondition(line.key));
        if (line.key == "project_id"_L1 && !core::uuidFromText(text))
            return tr("Project “%1” does not exist. Choose one from the list.").arg(oneLine(text));
    }
    return {};
}

} // namespace sb::console

#include "moc_conditions_editor.cpp"
