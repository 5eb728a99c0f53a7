#include "console/forms/scope_editor.h"

#include "console/forms/chosen_value.h"
#include "console/forms/only_match.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/store_type.h"
#include "console/widgets/icon_label.h"
#include "shared/api/name_prefix.h"
#include "shared/api/provider_types.h"
#include "shared/api/rule_text.h"
#include "shared/core/uuid_text.h"

#include <QBoxLayout>
#include <QCompleter>
#include <QEvent>
#include <QLineEdit>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns what an empty field means.
QString emptyBoundText(const QString &key)
{
    if (key == "secret_ref_prefix"_L1)
        return tr("Any secret");
    if (key == "project_id"_L1)
        return tr("Any project");
    if (key == "kv_mount"_L1)
        return tr("Any KV mount");
    if (key == "cluster_name"_L1)
        return tr("Any store");
    if (key == "environment"_L1)
        return tr("Any environment");
    if (key == "environment_type"_L1)
        return tr("Any type");
    if (key == "provider_type"_L1)
        return tr("Any provider");
    return key == "type"_L1 ? tr("Change and read") : tr("Any");
}

/// True for keys whose values come from a list. Other keys accept any text.
bool isFromList(const QString &key)
{
    return key == "environment_type"_L1 || key == "project_id"_L1 || key == "provider_type"_L1 ||
           key == "type"_L1;
}

/// Returns the field's value. Text is matched against list entries case-insensitively.
QString valueIn(const QComboBox &field, const QString &key)
{
    const QString typed = chosenValue(field);
    if (!isFromList(key) || field.findData(typed) >= 0)
        return typed;
    const int at = field.findText(typed, Qt::MatchFixedString);
    return at < 0 ? typed : field.itemData(at).toString();
}

/// Shows the drop-down arrow only if the list has entries.
void showArrow(QComboBox &field)
{
    const bool isPlain = field.count() == 0;
    if (field.property("plain").toBool() == isPlain)
        return;
    field.setProperty("plain", isPlain);
    restyle(field);
}

} // namespace

QStringList ScopeEditor::scopeKeys()
{
    return {u"environment_type"_s,  u"project_id"_s,   u"environment"_s, u"provider_type"_s,
            u"secret_ref_prefix"_s, u"cluster_name"_s, u"kv_mount"_s};
}

ScopeEditor::ScopeEditor(const QStringList &keys, QWidget *parent) : QWidget(parent)
{
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->setVerticalSpacing(spacing::half);
    m_form->setHorizontalSpacing(spacing::two);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_form->setLabelAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    for (const QString &key : keys)
        addLine(key);
    std::vector<std::pair<QString, QString>> providers;
    providers.reserve(std::size(api::providerTypes));
    for (const api::ProviderType &type : api::providerTypes)
        providers.emplace_back(storeTypeName(type.name), type.name.toString());
    setChoices(u"provider_type"_s, providers);
    setChoices(u"environment_type"_s, stages());
    setChoices(u"type"_s, {{tr("Change"), u"patch"_s}, {tr("Read"), u"read"_s}});
    m_isOfGrant = keys == scopeKeys();
    connect(this, &ScopeEditor::edited, this, &ScopeEditor::explainMount);
    connect(this, &ScopeEditor::edited, this, &ScopeEditor::explainPrefix);
    explainPrefix();
    makeSummary();
}

void ScopeEditor::makeSummary()
{
    auto *symbol = new IconLabel(16, m_summary);
    symbol->showIcon(u"project"_s, Tone::Muted);
    symbol->setFixedHeight(scaled(20));
    m_words->setIsName(true);
    auto *line = new QHBoxLayout(m_summary);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(spacing::one);
    line->addWidget(symbol, 0, Qt::AlignTop);
    line->addWidget(m_words, 1);
    line->addWidget(m_change, 0, Qt::AlignTop);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_summary);
    column->addWidget(m_fields);
    m_fields->hide();
    m_change->setAction({.name = u"changeScope"_s,
                         .text = tr("Change"),
                         .run = [this] { showFields(); },
                         .what = tr("Show the scope fields")},
                        {});
    m_change->setAccessibleName(tr("Change scope"));
    setFocusProxy(m_change);
    connect(this, &ScopeEditor::edited, this, &ScopeEditor::showSummary);
    showSummary();
}

void ScopeEditor::showSummary()
{
    const api::Scope bounds = value();
    const QComboBox *project = field(u"project_id"_s);
    Sentence words(bounds.empty() ? tr("Everywhere")
                                  : oneLine(api::whereText(bounds, project ? project->currentText()
                                                                           : QString())));
    m_words->setSentence(words.addItem(m_remark, Emphasis::Muted));
    m_change->setAccessibleDescription(words.text);
}

void ScopeEditor::setRemark(const QString &remark)
{
    m_remark = remark;
    showSummary();
}

void ScopeEditor::showFields()
{
    if (m_summary->isHidden())
        return;
    const bool hadFocus = window()->focusWidget() == m_change;
    m_fields->show();
    setFocusProxy(m_lines.empty() ? nullptr : m_lines.front().field);
    if (hadFocus)
        setFocus();
    m_summary->hide();
    m_change->hide();
    Q_EMIT fieldsShown();
}

bool ScopeEditor::event(QEvent *event)
{
    if (event->type() == QEvent::DynamicPropertyChange && property("tone") == u"bad"_s)
        showFields();
    return QWidget::event(event);
}

void ScopeEditor::addLine(const QString &key)
{
    auto *field = new QComboBox(this);
    field->setObjectName(key);
    field->setEditable(true);
    field->setInsertPolicy(QComboBox::NoInsert);
    field->setAccessibleName(labelOfBound(key));
    field->lineEdit()->setAccessibleName(labelOfBound(key));
    field->completer()->setCompletionMode(QCompleter::PopupCompletion);
    field->completer()->setFilterMode(Qt::MatchContains);
    field->setCurrentIndex(-1);
    if (isFromList(key))
        takeOnlyMatch(*field);
    explain(*field, emptyBoundText(key));
    connect(field, &QComboBox::editTextChanged, this, &ScopeEditor::edited);
    showArrow(*field);
    insertRow(m_form->rowCount(), labelOfBound(key), field);
    m_lines.push_back({.key = key, .field = field});
}

void ScopeEditor::insertRow(int row, const QString &label, QWidget *field)
{
    auto *name = new QLabel(label, this);
    name->setBuddy(field);
    field->ensurePolished();
    name->setMinimumHeight(field->sizeHint().height());
    // Give labels a common minimum width, so that the fields of two stacked editors line up.
    name->setMinimumWidth(name->fontMetrics().horizontalAdvance(labelOfBound(u"environment"_s)));
    m_form->insertRow(row, name, field);
}

void ScopeEditor::explain(QComboBox &field, const QString &whenEmpty)
{
    field.setAccessibleDescription(tr("Optional. If empty: %1").arg(whenEmpty));
    field.lineEdit()->setPlaceholderText(whenEmpty);
}

void ScopeEditor::setWhenEmpty(const QString &key, const QString &text)
{
    if (QComboBox *known = field(key))
        explain(*known, text);
}

void ScopeEditor::explainMount()
{
    QComboBox *mount = field(u"kv_mount"_s);
    if (!m_isOfGrant || !mount)
        return;
    // The meaning of an empty mount field depends on the scope's other limits. A grant with any
    // other limit covers requests that name a mount only if the secret belongs to the grant's
    // project or environment.
    const api::Scope bounds = value();
    explain(*mount, bounds.empty()                      ? emptyBoundText(u"kv_mount"_s)
                    : bounds.contains(u"environment"_s) ? tr("This environment's KV mounts")
                    : bounds.contains(u"project_id"_s)  ? tr("This project's KV mounts")
                    : bounds.contains(u"environment_type"_s)
                        ? tr("KV mounts of this type")
                        : tr("Only requests without a KV mount"));
}

void ScopeEditor::explainPrefix()
{
    const QString key = u"secret_ref_prefix"_s;
    const QString type = api::namePrefixOf(value()).providerType;
    const QString example = api::examplePrefix(type);
    const QString hint =
        example.endsWith(u'/') ? tr("or a path such as %1") : tr("or a prefix such as %1");
    setWhenEmpty(key, u"%1, %2"_s.arg(emptyBoundText(key), hint.arg(example)));
}

void ScopeEditor::setChoices(const QString &key,
                             const std::vector<std::pair<QString, QString>> &choices)
{
    QComboBox *combo = field(key);
    if (!combo)
        return;
    const api::Scope kept = value();
    const QString problemBefore = problem();
    // Replacing the choices doesn't count as an edit, unless it changes what the typed text means.
    QSignalBlocker blocker(this);
    combo->clear();
    for (const auto &[text, stands] : choices)
        combo->addItem(text, stands);
    const auto own = kept.find(key);
    const int at = own == kept.end() ? -1 : combo->findData(own->second);
    combo->setCurrentIndex(at);
    if (at < 0)
        combo->setEditText(own == kept.end() ? QString() : own->second);
    showArrow(*combo);
    blocker.unblock();
    showSummary();
    if (value() != kept || problem() != problemBefore)
        Q_EMIT edited();
}

void ScopeEditor::setValue(const api::Scope &bounds)
{
    // Also add fields for scope keys that this version doesn't support, so that they stay visible
    // and aren't lost on saving.
    for (const auto &[key, value] : bounds) {
        if (!field(key))
            addLine(key);
    }
    for (const Line &line : m_lines) {
        const auto found = bounds.find(line.key);
        const QString text = found == bounds.end() ? QString() : found->second;
        const int at = text.isEmpty() ? -1 : line.field->findData(text);
        line.field->setCurrentIndex(at);
        if (at < 0)
            line.field->setEditText(text);
    }
}

api::Scope ScopeEditor::value() const
{
    api::Scope bounds;
    for (const Line &line : m_lines) {
        if (const QString value = valueIn(*line.field, line.key); !value.isEmpty())
            bounds[line.key] = value;
    }
    return bounds;
}

QString ScopeEditor::problem() const
{
    for (const Line &line : m_lines) {
        const QString value = valueIn(*line.field, line.key);
        // Accept any ID, because it may belong to a project that hasn't been loaded. The server
        // checks it.
        if (isFromList(line.key) && !value.isEmpty() && line.field->findData(value) < 0 &&
            !core::uuidFromText(value))
            return tr("%1 “%2” does not exist. Choose one from the list.")
                .arg(labelOfBound(line.key), oneLine(value));
    }
    return {};
}

QComboBox *ScopeEditor::field(const QString &key) const
{
    for (const Line &line : m_lines) {
        if (line.key == key)
            return line.field;
    }
    return nullptr;
}

} // namespace sb::console

#include "moc_scope_editor.cpp"
