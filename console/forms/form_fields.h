// Fields of a form that are bound to the members of an object. A new field is one statement: the
// form then fills, reads, checks and compares it.
#pragma once

#include "console/forms/duration_field.h"
#include "console/forms/form_dialog.h"
#include "console/forms/permission_picker.h"
#include "console/forms/scope_choices.h"
#include "console/forms/tick_list.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/tables/table_model.h"
#include "console/texts/rule_effect.h"
#include "console/texts/workflow_text.h"
#include "console/widgets/banner.h"
#include "console/widgets/fact_list.h"
#include "shared/model/permission.h"

#include <type_traits>

#include <QCheckBox>
#include <QLineEdit>
#include <QSpinBox>

namespace sb::console {

/// What a field says besides its label.
struct FieldText
{
    QString tip = {};
    QString hint = {};
    QString placeholder = {};
    /// Error if the field stays empty. Without it, the field is optional.
    QString whenEmpty = {};
    /// Name in a list of changes, if it differs from the label.
    QString name = {};
};

/// Texts and their values. An invalid value stands for none.
using Choices = std::vector<std::pair<QString, QVariant>>;

/// How to read and write a part of T. Converts from a pointer to a member.
template <typename T, typename Value> struct Part
{
    Part(Value T::*member)
        : get([=](const T &object) { return object.*member; }),
          set([=](T &object, const Value &value) { object.*member = value; })
    {}

    /// An empty value stands for none.
    Part(std::optional<Value> T::*member)
        : get([=](const T &object) { return (object.*member).value_or(Value()); }),
          set([=](T &object, const Value &value) {
              object.*member = value == Value() ? std::nullopt : std::optional(value);
          })
    {}

    /// For a choice. Its value is the word.
    template <typename Enum>
    Part(api::Word<Enum> T::*member)
        : get([=](const T &object) { return QVariant((object.*member).text()); }),
          set([=](T &object, const QVariant &word) {
              object.*member = api::Word<Enum>::fromText(word.toString());
          })
    {}

    Part(std::function<Value(const T &)> getter, std::function<void(T &, const Value &)> setter)
        : get(std::move(getter)), set(std::move(setter))
    {}

    std::function<Value(const T &)> get;
    std::function<void(T &, const Value &)> set;
};

/// `Dialog` is a kind of FormDialog. The key of a field is its JSON pointer without the first
/// slash.
template <typename T, typename Dialog> class FormFields : public Dialog
{
public:
    struct Field
    {
        std::function<void(const T &)> fill{};
        std::function<void(T &)> read{};
        /// Returns the value as text. Empty without a value.
        std::function<QString(const T &)> tell{};
        /// Returns what is wrong with the input.
        std::function<QString()> problem{};
        QString pointer = {};
        QString name = {};
        QString whenEmpty = {};
        QWidget *widget = nullptr;
        std::function<bool(const T &)> isNeeded{};
        bool isShown = true;
    };

    using Dialog::fold;

    /// Adds a widget of any kind. `changed` is its signal.
    template <typename Widget, typename Changed>
    Widget *add(const QString &key, const QString &label, Widget *widget, Changed changed,
                const FieldText &text, Field field)
    {
        widget->setObjectName(key.section(QLatin1Char('/'), -1));
        widget->setToolTip(text.tip);
        // An empty pointer is that of the whole object.
        field.pointer = key.isEmpty() ? key : QLatin1Char('/') + key;
        field.name = text.name.isEmpty() ? QString(label).remove(QLatin1Char('&')) : text.name;
        field.whenEmpty = text.whenEmpty;
        field.widget = widget;
        this->addField(field.pointer, label, widget, text.hint);
        QObject::connect(widget, changed, this, [this, widget] {
            this->forgetFault(*widget);
            showNeededFields();
            showEffect();
        });
        m_fields.push_back(std::move(field));
        return widget;
    }

    /// Shows and checks the field that was added last only while it is needed.
    void onlyIf(std::function<bool(const T &)> isNeeded)
    {
        m_fields.back().isNeeded = std::move(isNeeded);
    }

    QLineEdit *line(const QString &key, const QString &label, const Part<T, QString> &part,
                    const FieldText &text = {})
    {
        auto *line = new QLineEdit(this);
        line->setPlaceholderText(text.placeholder);
        return add(key, label, line, &QLineEdit::textChanged, text,
                   {.fill = [=](const T &object) { line->setText(part.get(object)); },
                    .read = [=](T &object) { part.set(object, line->text().trimmed()); },
                    .tell = part.get});
    }

    /// Words that spaces or commas separate.
    QLineEdit *words(const QString &key, const QString &label, const Part<T, QStringList> &part,
                     const FieldText &text = {})
    {
        const auto joined = [=](const T &object) {
            return part.get(object).join(QLatin1Char(' '));
        };
        const auto split = [](const QString &typed) {
            return typed.simplified()
                .replace(QLatin1Char(','), QLatin1Char(' '))
                .split(QLatin1Char(' '), Qt::SkipEmptyParts);
        };
        return line(
            key, label,
            {joined, [=](T &object, const QString &typed) { part.set(object, split(typed)); }},
            text);
    }

    QSpinBox *number(const QString &key, const QString &label, const Part<T, int> &part, int least,
                     int most, const FieldText &text = {})
    {
        auto *number = new QSpinBox(this);
        number->setRange(least, most);
        return add(key, label, number, &QSpinBox::valueChanged, text,
                   {.fill = [=](const T &object) { number->setValue(part.get(object)); },
                    .read = [=](T &object) { part.set(object, number->value()); },
                    .tell = [=](const T &object) { return QString::number(part.get(object)); }});
    }

    DurationField *duration(const QString &key, const QString &label,
                            const Part<T, std::int64_t> &seconds, const FieldText &text = {})
    {
        auto *span = new DurationField(this);
        return add(key, label, span, &DurationField::valueChanged, text,
                   {.fill =
                        [=](const T &object) {
                            span->setValue(std::chrono::seconds(seconds.get(object)));
                        },
                    .read = [=](T &object) { seconds.set(object, span->value().count()); },
                    .tell = [=](const T &object) { return durationText(seconds.get(object)); }});
    }

    QCheckBox *check(const QString &key, const QString &label, const QString &what,
                     const Part<T, bool> &part, const FieldText &text = {})
    {
        auto *box = new QCheckBox(what, this);
        return add(
            key, label, box, &QCheckBox::toggled, text,
            {.fill = [=](const T &object) { box->setChecked(part.get(object)); },
             .read = [=](T &object) { part.set(object, box->isChecked()); },
             .tell = [=](const T &object) { return part.get(object) ? tr("Yes") : tr("No"); }});
    }

    /// Any number of a few words. `offered` has the text and the word of each.
    TickList *ticks(const QString &key, const QString &label, const Part<T, QStringList> &part,
                    const std::vector<TickList::Choice> &offered, const FieldText &text = {})
    {
        auto *list = new TickList(offered, text.tip, this);
        return add(key, label, list, &TickList::edited, text,
                   {.fill = [=](const T &object) { list->setValue(part.get(object)); },
                    .read = [=](T &object) { part.set(object, list->value()); },
                    .tell = [=](const T &object) { return part.get(object).join(u", "); }});
    }

    /// `offered` returns all choices, with the current one.
    QComboBox *choice(const QString &key, const QString &label, const Part<T, QVariant> &part,
                      const std::function<Choices(const QVariant &chosen)> &offered,
                      const FieldText &text = {})
    {
        auto *list = new QComboBox(this);
        list->setPlaceholderText(text.placeholder);
        const auto show = [=](const T &object) {
            const QSignalBlocker quiet(list);
            const QVariant chosen = part.get(object);
            list->clear();
            for (const auto &[what, value] : offered(chosen))
                list->addItem(what, value);
            list->setCurrentIndex(list->findData(chosen));
        };
        const auto tell = [=](const T &object) {
            const QVariant chosen = part.get(object);
            for (const auto &[what, value] : offered(chosen)) {
                if (value == chosen)
                    return what;
            }
            return QString();
        };
        return add(key, label, list, &QComboBox::currentIndexChanged, text,
                   {.fill = show,
                    .read = [=](T &object) { part.set(object, list->currentData()); },
                    .tell = tell});
    }

    /// Another object. `none` is the choice without one, if there may be none. `textOf` returns the
    /// text of a choice, which is the name otherwise.
    QComboBox *reference(const QString &key, const QString &label, const Part<T, QUuid> &part,
                         NameDirectory &names, NameDirectory::Kind kind, const FieldText &text,
                         const QString &none = {},
                         const std::function<QString(const NameDirectory::Entry &)> &textOf = {})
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
                   {[=](const T &object) {
                        const QUuid id = part.get(object);
                        return id.isNull() ? QVariant() : QVariant(id);
                    },
                    [=](T &object, const QVariant &id) { part.set(object, id.toUuid()); }},
                   offered, text);
        Field &field = m_fields.back();
        field.tell = [=, &names](const T &object) { return names.nameOf(part.get(object)); };
        field.problem = [=, &names, whenEmpty = text.whenEmpty] {
            if (whenEmpty.isEmpty() || list->currentData().isValid())
                return QString();
            // The wanted one may be new.
            names.refresh(kind);
            return whenEmpty;
        };
        QObject::connect(&names, &NameDirectory::changed, list, [this, fill = field.fill] {
            fill(typed());
            showEffect();
        });
        names.refresh(kind);
        return list;
    }

    /// Adds a button to the `reference` that was added last. Its dialog creates an object, which is
    /// then chosen. The form keeps its input meanwhile.
    void offerCreation(const QString &text, const QString &tip, NameDirectory &names,
                       NameDirectory::Kind kind,
                       const std::function<FormDialog *(const T &, QWidget *parent)> &dialogFor)
    {
        auto *list = static_cast<QComboBox *>(m_fields.back().widget);
        auto *button = new QPushButton(icon(QStringLiteral("add")), text, this);
        button->setObjectName(QStringLiteral("create-") + list->objectName());
        button->setToolTip(tip);
        this->addBeside(*list, *button);
        const auto choose = [=, &names](const QUuid &id) {
            list->addItem(names.nameOf(id), id);
            list->setCurrentIndex(list->count() - 1);
            list->setFocus();
            names.reload(kind);
        };
        QObject::connect(button, &QPushButton::clicked, this, [=, this] {
            FormDialog *dialog = dialogFor(typed(), this);
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            QObject::connect(dialog, &FormDialog::made, list, choose);
            dialog->open();
        });
    }

    /// The scope of a grant, or the selector of a policy.
    ScopeEditor *bounds(const QString &key, const QString &label, const Part<T, api::Scope> &part,
                        const QStringList &keys, NameDirectory &names, const FieldText &text = {})
    {
        auto *editor = new ScopeEditor(keys, this);
        const auto offer = [=, this, &names] {
            offerPlaces(*editor, names);
            showEffect();
        };
        const auto problem = [=, whenEmpty = text.whenEmpty] {
            return editor->value().empty() && !whenEmpty.isEmpty() ? whenEmpty : editor->problem();
        };
        const auto tell = [=, &names](const T &object) {
            return boundsText(part.get(object), std::cref(names));
        };
        add(key, label, editor, &ScopeEditor::edited, text,
            {.fill = [=](const T &object) { editor->setValue(part.get(object)); },
             .read = [=](T &object) { part.set(object, editor->value()); },
             .tell = tell,
             .problem = problem});
        QObject::connect(&names, &NameDirectory::changed, editor, offer);
        offer();
        names.refresh(NameDirectory::Kind::Projects);
        names.refresh(NameDirectory::Kind::Environments);
        return editor;
    }

    /// `held` contains the user's own permissions. `otherHeight` is that of the dialog around the
    /// list.
    PermissionPicker *permissions(const QString &key, const QString &label,
                                  const Part<T, QStringList> &part, const QStringList &held,
                                  int otherHeight, const FieldText &text)
    {
        auto *picker = new PermissionPicker(held, otherHeight, this);
        add(key, label, picker, &QTreeWidget::itemChanged, text,
            {.fill = [=](const T &object) { picker->setPicked(part.get(object)); },
             .read = [=](T &object) { part.set(object, picker->picked()); }});
        // One text for each permission, so that a list of changes has only the changed ones.
        for (const model::Permission &each : model::permissionCatalogue()) {
            const auto tell = [=, permission = each.key](const T &object) {
                return part.get(object).contains(permission) ? tr("allowed") : tr("not allowed");
            };
            m_fields.push_back({.tell = tell, .name = each.key});
        }
        return picker;
    }

    /// Says below the form what it causes, while the user edits it. `remedy` returns the dialog for
    /// the button of an effect that has one.
    void tellEffect(std::function<RuleEffect(const T &)> effect,
                    const std::function<QDialog *(const T &, QWidget *parent)> &remedy = {})
    {
        m_effect = std::move(effect);
        m_banner = new Banner(this);
        m_banner->setObjectName(QStringLiteral("effect"));
        this->addBelowForm(*m_banner);
        QObject::connect(m_banner, &Banner::actionTriggered, this, [=, this] {
            QDialog *dialog = remedy(typed(), this);
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            dialog->open();
        });
        showEffect();
    }

protected:
    /// Passes the arguments on to the dialog. It is no copy constructor.
    template <typename First, typename... Rest,
              typename = std::enable_if_t<!std::is_base_of_v<Dialog, std::remove_cvref_t<First>>>>
    explicit FormFields(First &&first, Rest &&...rest)
        : Dialog(std::forward<First>(first), std::forward<Rest>(rest)...)
    {}

    void fillFields(const T &object)
    {
        m_shown = object;
        for (const Field &field : m_fields) {
            if (field.fill)
                field.fill(object);
        }
        showNeededFields();
        showEffect();
    }

    /// Returns `base` with the content of the form, valid or not.
    [[nodiscard]] T typed(T base) const
    {
        for (const Field &field : m_fields) {
            if (field.read)
                field.read(base);
        }
        return base;
    }

    [[nodiscard]] T typed() const { return typed(m_shown); }

    /// Returns false and says what is wrong if a field has no valid input.
    [[nodiscard]] bool isValid()
    {
        const T object = typed();
        for (const Field &field : m_fields) {
            if (!field.isShown)
                continue;
            QString problem = field.problem ? field.problem() : QString();
            if (!field.whenEmpty.isEmpty() && field.tell(object).isEmpty())
                problem = field.whenEmpty;
            if (problem.isEmpty())
                continue;
            this->showFault(field.pointer, problem);
            return false;
        }
        return true;
    }

    /// Returns the object as readable facts.
    [[nodiscard]] std::vector<Fact> factsOf(const T &object) const
    {
        std::vector<Fact> facts;
        for (const Field &field : m_fields) {
            if (field.tell)
                facts.push_back({field.name, field.tell(object)});
        }
        return facts;
    }

private:
    void showNeededFields()
    {
        const T object = typed();
        for (Field &field : m_fields) {
            if (!field.isNeeded || field.isNeeded(object) == field.isShown)
                continue;
            field.isShown = !field.isShown;
            this->forgetFault(*field.widget);
            this->setFieldVisible(*field.widget, field.isShown);
            this->fit();
        }
    }

    void showEffect()
    {
        if (!m_effect)
            return;
        const RuleEffect effect = m_effect(typed());
        if (effect.text.isEmpty())
            return m_banner->hide();
        m_banner->show(effect.tone, effect.text, effect.action);
    }

    /// The object without the user's changes.
    T m_shown = {};
    std::vector<Field> m_fields;
    std::function<RuleEffect(const T &)> m_effect;
    Banner *m_banner = nullptr;
};

} // namespace sb::console
