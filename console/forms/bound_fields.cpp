#include "console/forms/bound_fields.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/permission_text.h"
#include "console/texts/workflow_text.h"
#include "shared/model/permission.h"

namespace sb::console {

using namespace Qt::StringLiterals;

BoundFields::BoundFields(FormDialog &dialog, std::any object)
    : m_dialog(dialog), m_shown(std::move(object))
{}

void BoundFields::addField(const QString &key, const QString &label, QWidget *widget,
                           const FieldText &text, const Binding<std::any> &binding)
{
    widget->setObjectName(key.section(u'/', -1));
    widget->setToolTip(text.tip);
    // The empty JSON pointer refers to the whole object.
    const QString pointer = key.isEmpty() ? key : u'/' + key;
    m_dialog.addField(pointer, label, widget, text.hint);
    m_fields.push_back({.binding = binding,
                        .pointer = pointer,
                        .name = text.name.isEmpty() ? QString(label).remove(u'&') : text.name,
                        .whenEmpty = text.whenEmpty,
                        .widget = widget});
}

void BoundFields::followInput(const QWidget &widget)
{
    m_dialog.forgetFault(widget);
    showNeededFields();
    showEffect();
}

void BoundFields::addUnshown(const QString &name, const Binding<std::any> &binding)
{
    m_fields.push_back({.binding = binding, .name = name});
}

void BoundFields::onlyIf(std::function<bool(const std::any &)> isNeeded)
{
    m_fields.back().isNeeded = std::move(isNeeded);
}

QLineEdit *BoundFields::line(const QString &key, const QString &label, const AnyPart<QString> &part,
                             const FieldText &text)
{
    auto *line = new QLineEdit(&m_dialog);
    line->setPlaceholderText(text.placeholder);
    return add(key, label, line, &QLineEdit::textChanged, text,
               {.fill = [=](const std::any &object) { line->setText(part.get(object)); },
                .read = [=](std::any &object) { part.set(object, line->text().trimmed()); },
                .describe = part.get});
}

QLineEdit *BoundFields::words(const QString &key, const QString &label,
                              const AnyPart<QStringList> &part, const FieldText &text)
{
    const auto joined = [=](const std::any &object) { return part.get(object).join(u' '); };
    const auto split = [](const QString &typed) {
        return typed.simplified()
            .replace(u',', u' ')
            .replace(u';', u' ')
            .split(u' ', Qt::SkipEmptyParts);
    };
    return line(
        key, label,
        {joined, [=](std::any &object, const QString &typed) { part.set(object, split(typed)); }},
        text);
}

QSpinBox *BoundFields::number(const QString &key, const QString &label, const AnyPart<int> &part,
                              int min, int max, const FieldText &text)
{
    auto *number = new QSpinBox(&m_dialog);
    number->setRange(min, max);
    return add(
        key, label, number, &QSpinBox::valueChanged, text,
        {.fill = [=](const std::any &object) { number->setValue(part.get(object)); },
         .read = [=](std::any &object) { part.set(object, number->value()); },
         .describe = [=](const std::any &object) { return QString::number(part.get(object)); }});
}

DurationField *BoundFields::duration(const QString &key, const QString &label,
                                     const AnyPart<std::int64_t> &seconds, const FieldText &text)
{
    auto *span = new DurationField(&m_dialog);
    return add(
        key, label, span, &DurationField::valueChanged, text,
        {.fill =
             [=](const std::any &object) {
                 span->setValue(std::chrono::seconds(seconds.get(object)));
             },
         .read = [=](std::any &object) { seconds.set(object, span->value().count()); },
         .describe = [=](const std::any &object) { return durationText(seconds.get(object)); }});
}

QCheckBox *BoundFields::check(const QString &key, const QString &label, const QString &what,
                              const AnyPart<bool> &part, const FieldText &text)
{
    auto *box = new QCheckBox(what, &m_dialog);
    return add(
        key, label, box, &QCheckBox::toggled, text,
        {.fill = [=](const std::any &object) { box->setChecked(part.get(object)); },
         .read = [=](std::any &object) { part.set(object, box->isChecked()); },
         .describe =
             [=](const std::any &object) { return part.get(object) ? tr("Yes") : tr("No"); }});
}

TickList *BoundFields::ticks(const QString &key, const QString &label,
                             const AnyPart<QStringList> &part,
                             const std::vector<TickList::Choice> &offered, const FieldText &text)
{
    auto *list = new TickList(offered, text.tip, &m_dialog);
    return add(key, label, list, &TickList::edited, text,
               {.fill = [=](const std::any &object) { list->setValue(part.get(object)); },
                .read = [=](std::any &object) { part.set(object, list->value()); },
                .describe = [=](const std::any &object) { return part.get(object).join(u", "); }});
}

QComboBox *BoundFields::choice(const QString &key, const QString &label,
                               const AnyPart<QVariant> &part, const Offer &offered,
                               const FieldText &text)
{
    auto *list = new QComboBox(&m_dialog);
    list->setPlaceholderText(text.placeholder);
    const auto show = [=](const std::any &object) {
        const QSignalBlocker quiet(list);
        const QVariant chosen = part.get(object);
        list->clear();
        for (const auto &[what, value] : offered(chosen))
            list->addItem(what, value);
        list->setCurrentIndex(list->findData(chosen));
    };
    const auto describe = [=](const std::any &object) {
        const QVariant chosen = part.get(object);
        for (const auto &[what, value] : offered(chosen)) {
            if (value == chosen)
                return what;
        }
        return QString();
    };
    return add(key, label, list, &QComboBox::currentIndexChanged, text,
               {.fill = show,
                .read = [=](std::any &object) { part.set(object, list->currentData()); },
                .describe = describe});
}

QComboBox *BoundFields::reference(const QString &key, const QString &label,
                                  const AnyPart<QUuid> &part, NameDirectory &names,
                                  NameDirectory::Kind kind, const FieldText &text,
                                  const QString &none, const EntryText &textOf)
{
    const auto offered = [=, &names](const QVariant &chosen) {
        Choices choices;
        if (!none.isEmpty())
            choices.emplace_back(none, QVariant());
        bool isKnown = !chosen.isValid();
        for (const NameDirectory::Entry &entry : names.entries(kind)) {
            choices.emplace_back(textOf ? textOf(entry) : oneLine(entry.second), entry.first);
            isKnown = isKnown || chosen == entry.first;
        }
        if (!isKnown)
            choices.emplace_back(oneLine(names.nameOf(chosen.toUuid())), chosen);
        return choices;
    };
    QComboBox *list =
        choice(key, label,
               {[=](const std::any &object) {
                    const QUuid id = part.get(object);
                    return id.isNull() ? QVariant() : QVariant(id);
                },
                [=](std::any &object, const QVariant &id) { part.set(object, id.toUuid()); }},
               offered, text);
    Field &field = m_fields.back();
    field.binding.describe = [=, &names](const std::any &object) {
        return part.get(object).isNull() ? none : names.nameOf(part.get(object));
    };
    field.binding.problem = [=, &names, whenEmpty = text.whenEmpty] {
        if (whenEmpty.isEmpty() || list->currentData().isValid())
            return QString();
        // The entry that the user wants may have just been created, so reload the list.
        names.refresh(kind);
        return whenEmpty;
    };
    QObject::connect(&names, &NameDirectory::changed, list, [this, fill = field.binding.fill] {
        fill(typed());
        showEffect();
    });
    names.refresh(kind);
    return list;
}

ScopeEditor *BoundFields::bounds(const QString &key, const QString &label,
                                 const AnyPart<api::Scope> &part, const QStringList &keys,
                                 NameDirectory &names, const FieldText &text)
{
    auto *editor = new ScopeEditor(keys, &m_dialog);
    const auto offer = [=, this, &names] {
        offerPlaces(*editor, names);
        showEffect();
    };
    const auto problem = [=, whenEmpty = text.whenEmpty] {
        return editor->value().empty() && !whenEmpty.isEmpty() ? whenEmpty : editor->problem();
    };
    const auto describe = [=, &names](const std::any &object) {
        return boundsText(part.get(object), std::cref(names));
    };
    add(key, label, editor, &ScopeEditor::edited, text,
        {.fill = [=](const std::any &object) { editor->setValue(part.get(object)); },
         .read = [=](std::any &object) { part.set(object, editor->value()); },
         .describe = describe,
         .problem = problem});
    if (!text.whenEmpty.isEmpty())
        editor->showFields();
    QObject::connect(editor, &ScopeEditor::fieldsShown, &m_dialog, [this] { m_dialog.makeRoom(); });
    QObject::connect(&names, &NameDirectory::changed, editor, offer);
    offer();
    names.refresh(NameDirectory::Kind::Projects);
    names.refresh(NameDirectory::Kind::Environments);
    return editor;
}

PermissionPicker *BoundFields::permissions(const QString &key, const QString &label,
                                           const AnyPart<QStringList> &part,
                                           const QStringList &held, const FieldText &text)
{
    auto *picker = new PermissionPicker(held, &m_dialog);
    add(key, label, picker, &PermissionPicker::changed, text,
        {.fill = [=](const std::any &object) { picker->setPicked(part.get(object)); },
         .read = [=](std::any &object) { part.set(object, picker->picked()); }});
    // Describe each permission separately, so that a list of changes shows only those that changed.
    for (const model::Permission &each : model::permissionCatalogue()) {
        const auto describe = [=, permission = each.key](const std::any &object) {
            return part.get(object).contains(permission) ? tr("allowed") : tr("not allowed");
        };
        addUnshown(permissionLabel(each.key), {.describe = describe});
    }
    return picker;
}

void BoundFields::showEffectOf(std::function<RuleEffect(const std::any &)> effect,
                               const std::function<QDialog *(const std::any &, QWidget *)> &remedy)
{
    m_effect = std::move(effect);
    m_banner = new Banner(&m_dialog);
    m_banner->setObjectName(u"effect"_s);
    m_dialog.addBelowForm(*m_banner);
    QObject::connect(m_banner, &Banner::actionTriggered, &m_dialog, [=, this] {
        QDialog *dialog = remedy(typed(), &m_dialog);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
    showEffect();
}

void BoundFields::observe(std::function<void(const std::any &)> observer)
{
    m_observer = std::move(observer);
    showEffect();
}

void BoundFields::fill(const std::any &object)
{
    m_shown = object;
    for (const Field &field : m_fields) {
        if (field.binding.fill)
            field.binding.fill(object);
    }
    showNeededFields();
    showEffect();
}

std::any BoundFields::typed(std::any base) const
{
    for (const Field &field : m_fields) {
        if (field.binding.read)
            field.binding.read(base);
    }
    return base;
}

std::any BoundFields::typed() const
{
    return typed(m_shown);
}

bool BoundFields::isValid()
{
    const std::any object = typed();
    for (const Field &field : m_fields) {
        if (!field.isShown)
            continue;
        QString problem = field.binding.problem ? field.binding.problem() : QString();
        if (!field.whenEmpty.isEmpty() && field.binding.describe(object).isEmpty())
            problem = field.whenEmpty;
        if (problem.isEmpty())
            continue;
        m_dialog.showFault(field.pointer, problem);
        return false;
    }
    return true;
}

std::vector<Fact> BoundFields::factsOf(const std::any &object) const
{
    std::vector<Fact> facts;
    for (const Field &field : m_fields) {
        if (field.binding.describe)
            facts.push_back({field.name, field.binding.describe(object)});
    }
    return facts;
}

void BoundFields::showNeededFields()
{
    const std::any object = typed();
    for (Field &field : m_fields) {
        if (!field.isNeeded || field.isNeeded(object) == field.isShown)
            continue;
        field.isShown = !field.isShown;
        m_dialog.forgetFault(*field.widget);
        m_dialog.setFieldVisible(*field.widget, field.isShown);
        m_dialog.makeRoom();
    }
}

void BoundFields::showEffect()
{
    if (m_observer)
        m_observer(typed());
    if (!m_effect)
        return;
    const RuleEffect effect = m_effect(typed());
    if (effect.text.isEmpty())
        return m_banner->hide();
    m_banner->showMessage(effect.tone, effect.text, effect.action);
}

} // namespace sb::console
