// The non-template part of FormFields, which handles the edited object as a std::any. form_fields.h
// documents each function.
#pragma once

#include "console/forms/duration_field.h"
#include "console/forms/form_dialog.h"
#include "console/forms/permission_picker.h"
#include "console/forms/scope_choices.h"
#include "console/forms/tick_list.h"
#include "console/texts/rule_effect.h"
#include "console/widgets/banner.h"
#include "console/widgets/fact_list.h"

#include <any>
#include <functional>

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QSpinBox>

namespace sb::console {

/// A field's texts, other than its label.
struct FieldText
{
    QString tip = {};
    QString hint = {};
    QString placeholder = {};
    /// The error shown if the field is left empty. Without one, the field is optional.
    QString whenEmpty = {};
    /// The field's name in a list of changes, if it differs from the label.
    QString name = {};
};

/// Pairs of label and value. An invalid QVariant means “no value”.
using Choices = std::vector<std::pair<QString, QVariant>>;

/// Connects a widget with an object.
template <typename T> struct Binding
{
    std::function<void(const T &)> fill{};
    std::function<void(T &)> read{};
    /// Returns the value as a string, which is empty if there is no value.
    std::function<QString(const T &)> describe{};
    /// Returns an error message for the input, or an empty string if it's valid.
    std::function<QString()> problem{};
};

/// How to read and write a part of the object.
template <typename Value> struct AnyPart
{
    std::function<Value(const std::any &)> get;
    std::function<void(std::any &, const Value &)> set;
};

class BoundFields
{
public:
    using Offer = std::function<Choices(const QVariant &chosen)>;
    using EntryText = std::function<QString(const NameDirectory::Entry &)>;

    /// `object` is the form's content until `fill` is called.
    BoundFields(FormDialog &dialog, std::any object);

    template <typename Widget, typename Changed>
    Widget *add(const QString &key, const QString &label, Widget *widget, Changed changed,
                const FieldText &text, const Binding<std::any> &binding)
    {
        addField(key, label, widget, text, binding);
        QObject::connect(widget, changed, &m_dialog, [this, widget] { followInput(*widget); });
        return widget;
    }

    void addUnshown(const QString &name, const Binding<std::any> &binding);
    void onlyIf(std::function<bool(const std::any &)> isNeeded);
    QLineEdit *line(const QString &key, const QString &label, const AnyPart<QString> &part,
                    const FieldText &text);
    QLineEdit *words(const QString &key, const QString &label, const AnyPart<QStringList> &part,
                     const FieldText &text);
    QSpinBox *number(const QString &key, const QString &label, const AnyPart<int> &part, int min,
                     int max, const FieldText &text);
    DurationField *duration(const QString &key, const QString &label,
                            const AnyPart<std::int64_t> &seconds, const FieldText &text);
    QCheckBox *check(const QString &key, const QString &label, const QString &what,
                     const AnyPart<bool> &part, const FieldText &text);
    TickList *ticks(const QString &key, const QString &label, const AnyPart<QStringList> &part,
                    const std::vector<TickList::Choice> &offered, const FieldText &text);
    QComboBox *choice(const QString &key, const QString &label, const AnyPart<QVariant> &part,
                      const Offer &offered, const FieldText &text);
    QComboBox *reference(const QString &key, const QString &label, const AnyPart<QUuid> &part,
                         NameDirectory &names, NameDirectory::Kind kind, const FieldText &text,
                         const QString &none, const EntryText &textOf);
    ScopeEditor *bounds(const QString &key, const QString &label, const AnyPart<api::Scope> &part,
                        const QStringList &keys, NameDirectory &names, const FieldText &text);
    PermissionPicker *permissions(const QString &key, const QString &label,
                                  const AnyPart<QStringList> &part, const QStringList &held,
                                  const FieldText &text);
    void showEffectOf(std::function<RuleEffect(const std::any &)> effect,
                      const std::function<QDialog *(const std::any &, QWidget *)> &remedy);
    /// Calls the function with the content of the form, now and after each change.
    void observe(std::function<void(const std::any &)> observer);

    void fill(const std::any &object);
    /// Returns `base` with the content of the form, valid or not.
    [[nodiscard]] std::any typed(std::any base) const;
    [[nodiscard]] std::any typed() const;
    [[nodiscard]] bool isValid();
    /// Returns the name and display value of each of the object's fields.
    [[nodiscard]] std::vector<Fact> factsOf(const std::any &object) const;

private:
    struct Field
    {
        Binding<std::any> binding = {};
        QString pointer = {};
        QString name = {};
        QString whenEmpty = {};
        QWidget *widget = nullptr;
        std::function<bool(const std::any &)> isNeeded = {};
        bool isShown = true;
    };

    void addField(const QString &key, const QString &label, QWidget *widget, const FieldText &text,
                  const Binding<std::any> &binding);
    void followInput(const QWidget &widget);
    void showNeededFields();
    void showEffect();

    FormDialog &m_dialog;
    /// The object without the user's changes.
    std::any m_shown;
    std::vector<Field> m_fields;
    std::function<RuleEffect(const std::any &)> m_effect;
    std::function<void(const std::any &)> m_observer;
    Banner *m_banner = nullptr;
};

} // namespace sb::console
