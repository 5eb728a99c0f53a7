// Fields of a form that are bound to the members of an object. A new field is one statement: the
// form then fills, reads, checks and compares it. These templates only check the types. BoundFields
// does the work.
#pragma once

#include "console/forms/bound_fields.h"
#include "console/forms/change_preview.h"
#include "console/style/tr.h"

#include <any>
#include <type_traits>

namespace sb::console {

/// Returns the function for an object in a std::any. An empty function stays empty.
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

    /// An empty value stands for none.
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

/// `Dialog` is a kind of FormDialog. The key of a field is its JSON pointer without the first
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

    /// Adds a widget of any kind. `changed` is its signal.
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

    /// Adds a part that has no field of its own, but counts in lists of changes.
    void addUnshown(const QString &name, const Binding<T> &binding)
    {
        m_fields.addUnshown(name, {.fill = forAny(binding.fill),
                                   .read = forAny(binding.read),
                                   .describe = forAny(binding.describe)});
    }

    /// Shows and checks the field that was added last only while it is needed.
    void onlyIf(const std::function<bool(const T &)> &isNeeded)
    {
        m_fields.onlyIf(forAny(isNeeded));
    }

    QLineEdit *line(const QString &key, const QString &label, const Part<T, QString> &part,
                    const FieldText &text = {})
    {
        return m_fields.line(key, label, part, text);
    }

    /// Words that spaces or commas separate.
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

    /// Any number of a few words. `offered` has the text and the word of each.
    TickList *ticks(const QString &key, const QString &label, const Part<T, QStringList> &part,
                    const std::vector<TickList::Choice> &offered, const FieldText &text = {})
    {
        return m_fields.ticks(key, label, part, offered, text);
    }

    /// `offered` returns all choices, with the current one.
    QComboBox *choice(const QString &key, const QString &label, const Part<T, QVariant> &part,
                      const BoundFields::Offer &offered, const FieldText &text = {})
    {
        return m_fields.choice(key, label, part, offered, text);
    }

    /// Another object. `none` is the choice without one, if there may be none. `textOf` returns the
    /// text of a choice, which is the name otherwise.
    QComboBox *reference(const QString &key, const QString &label, const Part<T, QUuid> &part,
                         NameDirectory &names, NameDirectory::Kind kind, const FieldText &text,
                         const QString &none = {}, const BoundFields::EntryText &textOf = {})
    {
        return m_fields.reference(key, label, part, names, kind, text, none, textOf);
    }

    /// The scope of a grant, or the selector of a policy.
    ScopeEditor *bounds(const QString &key, const QString &label, const Part<T, api::Scope> &part,
                        const QStringList &keys, NameDirectory &names, const FieldText &text = {})
    {
        return m_fields.bounds(key, label, part, keys, names, text);
    }

    /// `held` contains the user's own permissions.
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

    /// Shows, below the form, how the calls would affect the known secrets. A form with paths
    /// passes `correct`, which applies the server's correction.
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
    /// Passes the arguments on to the dialog. It is no copy constructor.
    template <typename First, typename... Rest,
              typename = std::enable_if_t<!std::is_base_of_v<Dialog, std::remove_cvref_t<First>>>>
    explicit FormFields(First &&first, Rest &&...rest)
        : Dialog(std::forward<First>(first), std::forward<Rest>(rest)...)
    {}

    [[nodiscard]] BoundFields &fields() { return m_fields; }

    void fillFields(const T &object) { m_fields.fill(object); }

    /// Returns the object with the content of the form, valid or not.
    [[nodiscard]] T typed() const { return std::any_cast<T>(m_fields.typed()); }

    /// Returns false and says what is wrong if a field has no valid input.
    [[nodiscard]] bool isValid() { return m_fields.isValid(); }

private:
    BoundFields m_fields{*this, T()};
};

} // namespace sb::console
