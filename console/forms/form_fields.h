// Form fields that are bound to the members of an object. Adding a field takes one statement, and
// the form then fills, reads, validates and compares it. These templates only add type safety.
// BoundFields does the work.
#pragma once

#include "console/forms/bound_fields.h"
#include "console/forms/change_preview.h"
#include "console/style/tr.h"

#include <any>
#include <type_traits>

namespace sb::console {

/// Wraps `typed` so that it accepts the object as a std::any. An empty function stays empty.
template <typename Result, typename T, typename... Rest>
auto forAny(const std::function<Result(T &, Rest...)> &typed)
{
    using Any = std::conditional_t<std::is_const_v<T>, const std::any, std::any>;
    using Function = std::function<Result(Any &, Rest...)>;
    if (!typed)
        return Function();
    return Function(
        [typed](Any &object, Rest... rest) { return typed(std::any_cast<T &>(object), rest...); });
}

/// How to read and write a part of T. Converts from a pointer to a member.
template <typename T, typename Value> struct Part : AnyPart<Value>
{
    Part(Value T::*member)
        : AnyPart<Value>{[=](const std::any &object) { return in(object).*member; },
                         [=](std::any &object, const Value &value) { in(object).*member = value; }}
    {}

    /// For an optional member. A default-constructed value, such as an empty string, maps to
    /// std::nullopt.
    Part(std::optional<Value> T::*member)
        : AnyPart<Value>{
              [=](const std::any &object) { return (in(object).*member).value_or(Value()); },
              [=](std::any &object, const Value &value) {
                  in(object).*member = value == Value() ? std::nullopt : std::optional(value);
              }}
    {}

    /// For a choice field. Its value is the enum value's name.
    template <typename Enum>
    Part(api::OpenEnum<Enum> T::*member)
        : AnyPart<Value>{
              [=](const std::any &object) { return QVariant((in(object).*member).text()); },
              [=](std::any &object, const QVariant &name) {
                  in(object).*member = api::OpenEnum<Enum>::fromText(name.toString());
              }}
    {}

    Part(const std::function<Value(const T &)> &getter,
         const std::function<void(T &, const Value &)> &setter)
        : AnyPart<Value>{forAny(getter), forAny(setter)}
    {}

private:
    static T &in(std::any &object) { return std::any_cast<T &>(object); }

    static const T &in(const std::any &object) { return std::any_cast<const T &>(object); }
};

/// `Dialog` is FormDialog or a subclass. A field's key is its JSON pointer without the leading
/// slash.
template <typename T, typename Dialog> class FormFields : public Dialog
{
public:
    using Dialog::addBesideLabel;
    using Dialog::addEffect;
    using Dialog::continueIn;
    using Dialog::fold;
    using Dialog::reserveRoom;
    using Dialog::setSubheading;

    /// Adds a widget of any type. `changed` is the signal that it emits when its value changes.
    template <typename Widget, typename Changed>
    Widget *add(const QString &key, const QString &label, Widget *widget, Changed changed,
                const FieldText &text, const Binding<T> &binding)
    {
        return m_fields.add(key, label, widget, changed, text,
                            {.fill = forAny(binding.fill),
                             .read = forAny(binding.read),
                             .describe = forAny(binding.describe),
                             .problem = binding.problem});
    }

    /// Adds a part of the object that has no field of its own, but still appears in lists of
    /// changes.
    void addUnshown(const QString &name, const Binding<T> &binding)
    {
        m_fields.addUnshown(name, {.fill = forAny(binding.fill),
                                   .read = forAny(binding.read),
                                   .describe = forAny(binding.describe)});
    }

    /// Shows and validates the most recently added field only while `isNeeded` returns true.
    void onlyIf(const std::function<bool(const T &)> &isNeeded)
    {
        m_fields.onlyIf(forAny(isNeeded));
    }

    QLineEdit *line(const QString &key, const QString &label, const Part<T, QString> &part,
                    const FieldText &text = {})
    {
        return m_fields.line(key, label, part, text);
    }

    /// Adds a field for a list of words, separated by spaces or commas.
    QLineEdit *words(const QString &key, const QString &label, const Part<T, QStringList> &part,
                     const FieldText &text = {})
    {
        return m_fields.words(key, label, part, text);
    }

    QSpinBox *number(const QString &key, const QString &label, const Part<T, int> &part, int min,
                     int max, const FieldText &text = {})
    {
        return m_fields.number(key, label, part, min, max, text);
    }

    DurationField *duration(const QString &key, const QString &label,
                            const Part<T, std::int64_t> &seconds, const FieldText &text = {})
    {
        return m_fields.duration(key, label, seconds, text);
    }

    QCheckBox *check(const QString &key, const QString &label, const QString &what,
                     const Part<T, bool> &part, const FieldText &text = {})
    {
        return m_fields.check(key, label, what, part, text);
    }

    /// Adds check boxes for choosing any number of values from a short list. `offered` has each
    /// one's label and value.
    TickList *ticks(const QString &key, const QString &label, const Part<T, QStringList> &part,
                    const std::vector<TickList::Choice> &offered, const FieldText &text = {})
    {
        return m_fields.ticks(key, label, part, offered, text);
    }

    /// Adds a combo box. `offered` must return all choices, including the current one.
    QComboBox *choice(const QString &key, const QString &label, const Part<T, QVariant> &part,
                      const BoundFields::Offer &offered, const FieldText &text = {})
    {
        return m_fields.choice(key, label, part, offered, text);
    }

    /// Adds a combo box that refers to another object. If the reference is optional, `none` is the
    /// label of the empty choice. `textOf` returns an entry's label, which defaults to its name.
    QComboBox *reference(const QString &key, const QString &label, const Part<T, QUuid> &part,
                         NameDirectory &names, NameDirectory::Kind kind, const FieldText &text,
                         const QString &none = {}, const BoundFields::EntryText &textOf = {})
    {
        return m_fields.reference(key, label, part, names, kind, text, none, textOf);
    }

    /// Adds an editor for a grant's scope or a policy's selector.
    ScopeEditor *bounds(const QString &key, const QString &label, const Part<T, api::Scope> &part,
                        const QStringList &keys, NameDirectory &names, const FieldText &text = {})
    {
        return m_fields.bounds(key, label, part, keys, names, text);
    }

    /// Adds a check box for each permission. `held` lists the user's own permissions, and all
    /// others are disabled.
    PermissionPicker *permissions(const QString &key, const QString &label,
                                  const Part<T, QStringList> &part, const QStringList &held,
                                  const FieldText &text)
    {
        return m_fields.permissions(key, label, part, held, text);
    }

    /// Shows the form's effect below it while the user edits. If the effect has a button, `remedy`
    /// returns the dialog that it opens.
    void showEffectOf(const std::function<RuleEffect(const T &)> &effect,
                      const std::function<QDialog *(const T &, QWidget *parent)> &remedy = {})
    {
        m_fields.showEffectOf(forAny(effect), forAny(remedy));
    }

    /// Adds a preview below the form of how the calls from `callsOf` would affect the known
    /// secrets. Forms with path fields also pass `correct`, which applies the server's suggested
    /// correction to the object.
    ChangePreview &preview(Session &session, const std::function<DryRunCalls(const T &)> &callsOf,
                           const std::function<void(T &, const api::PathCheck &)> &correct = {})
    {
        ChangePreview *banner = &this->addPreview(session);
        m_fields.observe([banner, callsOf](const std::any &object) {
            banner->follow(callsOf(std::any_cast<const T &>(object)));
        });
        if (!correct)
            return *banner;
        banner->offerCorrection([this, correct](const api::PathCheck &mistake) {
            T better = typed();
            correct(better, mistake);
            fillFields(better);
        });
        return *banner;
    }

protected:
    /// Forwards the arguments to the dialog. The constraint keeps this from acting as a copy
    /// constructor.
    template <typename First, typename... Rest,
              typename = std::enable_if_t<!std::is_base_of_v<Dialog, std::remove_cvref_t<First>>>>
    explicit FormFields(First &&first, Rest &&...rest)
        : Dialog(std::forward<First>(first), std::forward<Rest>(rest)...)
    {}

    [[nodiscard]] BoundFields &fields() { return m_fields; }

    void fillFields(const T &object) { m_fields.fill(object); }

    /// Returns the object with the content of the form, valid or not.
    [[nodiscard]] T typed() const { return std::any_cast<T>(m_fields.typed()); }

    /// Validates the fields. If one is invalid, shows the error and returns false.
    [[nodiscard]] bool isValid() { return m_fields.isValid(); }

private:
    BoundFields m_fields{*this, T()};
};

} // namespace sb::console
