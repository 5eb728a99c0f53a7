// Each API object lists its fields once, in its struct. The JSON, the published schema, the
// database columns and sbctl's headings are all derived from that list.
//
//     struct Team
//     {
//         QUuid id = {};
//         QString name = {};
//
//         static constexpr auto fields()
//         {
//             return FieldList{field("id", &Team::id).readable(),
//                              field("name", &Team::name).readable().requiredToCreate()};
//         }
//     };
//
// A field without such modifiers never leaves the server. Secrets and hashes aren't declared as
// fields. If a response contains a one-time secret, such as a new password, the struct names that
// member:
//
//         static constexpr QLatin1StringView secretMember{"password"};
#pragma once

#include "shared/codec/json_writer.h"

#include <utility>

#include <QLatin1StringView>

namespace sb::api {

/// When responses include the field.
enum class Reading { Never, IfSet, Always };
/// Whether the request body that creates the object may or must contain the field. With `No`, a
/// field that appears in responses is ignored, so that a client can send an object back unchanged.
enum class Creating { No, Refused, Optional, Required };

/// Whether the body that changes or replaces the object may or must have the field.
enum class Changing { No, Optional, Required };

/// Published limits on the length of a string or list, or on the value of a number.
struct Limits
{
    qint64 min = 0;
    /// 0 means no limits.
    qint64 max = 0;
};

template <typename Object, typename Value> struct Field
{
    using Type = Value;

    /// The member's name in JSON and the column's name in PostgreSQL.
    QLatin1StringView name;
    Value Object::*member;
    Reading reading = Reading::Never;
    Creating creating = Creating::No;
    Changing changing = Changing::No;
    bool isColumn = true;
    Limits limits = {};
    codec::TimeFormat time = codec::TimeFormat::Tn;
    QLatin1StringView title = {};

    [[nodiscard]] constexpr Field readable() const
    {
        return with(&Field::reading, Reading::Always);
    }

    /// Responses omit the field when it's empty.
    [[nodiscard]] constexpr Field readableIfSet() const
    {
        return with(&Field::reading, Reading::IfSet);
    }

    [[nodiscard]] constexpr Field creatable() const
    {
        return with(&Field::creating, Creating::Optional);
    }

    [[nodiscard]] constexpr Field requiredToCreate() const
    {
        return with(&Field::creating, Creating::Required);
    }

    /// The body that creates the object must not contain this field, although responses do.
    [[nodiscard]] constexpr Field refusedToCreate() const
    {
        return with(&Field::creating, Creating::Refused);
    }

    /// Whether the body that creates the object can set this field.
    [[nodiscard]] constexpr bool isCreatable() const
    {
        return creating == Creating::Optional || creating == Creating::Required;
    }

    /// A body that changes the object must have the field.
    [[nodiscard]] constexpr Field changeable() const
    {
        return with(&Field::changing, Changing::Required);
    }

    [[nodiscard]] constexpr Field optionalToChange() const
    {
        return with(&Field::changing, Changing::Optional);
    }

    /// Marks a field whose value the service computes. The database table has no column for it.
    [[nodiscard]] constexpr Field computed() const { return with(&Field::isColumn, false); }

    /// Publishes length limits for a string or list. Enforcing them is up to the service.
    [[nodiscard]] constexpr Field ofLength(qint64 shortest, qint64 longest) const
    {
        return with(&Field::limits, Limits{shortest, longest});
    }

    /// Publishes the range of a number. Enforcing it is up to the service.
    [[nodiscard]] constexpr Field between(qint64 min, qint64 max) const
    {
        return with(&Field::limits, Limits{min, max});
    }

    [[nodiscard]] constexpr Field writtenAs(codec::TimeFormat format) const
    {
        return with(&Field::time, format);
    }

    /// The heading in sbctl, where it differs from the name.
    [[nodiscard]] constexpr Field titled(const char *text) const
    {
        return with(&Field::title, QLatin1StringView(text));
    }

private:
    template <typename Part> constexpr Field with(Part Field::*part, Part value) const
    {
        Field changed = *this;
        changed.*part = value;
        return changed;
    }
};

template <typename Object, typename Value>
constexpr Field<Object, Value> field(const char *name, Value Object::*member)
{
    return {.name = QLatin1StringView(name), .member = member};
}

template <std::size_t Index, typename Part> struct ListedPart
{
    Part part;
};

template <typename Indexes, typename... Parts> struct ListedParts;

template <std::size_t... Indexes, typename... Parts>
struct ListedParts<std::index_sequence<Indexes...>, Parts...> : ListedPart<Indexes, Parts>...
{
    constexpr explicit ListedParts(const Parts &...parts) : ListedPart<Indexes, Parts>{parts}... {}

    /// Calls `use` with all parts.
    template <typename Use> constexpr auto apply(Use use) const
    {
        return use(static_cast<const ListedPart<Indexes, Parts> &>(*this).part...);
    }
};

/// A list of fields and groups. We avoid std::tuple because it takes much longer to compile, and
/// every file that includes an API object compiles its list.
template <typename... Parts>
struct FieldList : ListedParts<std::index_sequence_for<Parts...>, Parts...>
{
    constexpr explicit FieldList(const Parts &...parts)
        : ListedParts<std::index_sequence_for<Parts...>, Parts...>(parts...)
    {}

    /// Returns a copy of the list with `more` appended.
    template <typename... More>
    constexpr FieldList<Parts..., More...> with(const More &...more) const
    {
        return this->apply(
            [&](const Parts &...parts) { return FieldList<Parts..., More...>(parts..., more...); });
    }
};

/// Fields that responses nest in a JSON object of their own. They aren't database columns.
template <typename... Fields> struct Group
{
    QLatin1StringView name;
    FieldList<Fields...> fields;
};

template <typename... Fields>
constexpr Group<Fields...> group(const char *name, const Fields &...fields)
{
    return {.name = QLatin1StringView(name), .fields = FieldList<Fields...>(fields...)};
}

template <typename T> inline constexpr bool isGroup = false;
template <typename... Fields> inline constexpr bool isGroup<Group<Fields...>> = true;

template <typename T>
concept HasFields = requires
{
    T::fields();
};

/// Whether a body that creates the object may contain response-only fields, which are then ignored.
/// If the struct defines the constant `refusesResponseFields`, they are rejected instead.
template <HasFields Object> inline constexpr bool mayBeSentBack = !requires
{
    Object::refusesResponseFields;
};

/// The object's field list, built once at compile time.
template <HasFields Object> inline constexpr auto fieldsOf = Object::fields();

/// Calls `visit` with each element of a list of fields.
template <typename... Parts, typename Visit>
constexpr void forEachPart(const FieldList<Parts...> &parts, Visit visit)
{
    parts.apply([&](const Parts &...part) { (visit(part), ...); });
}

/// Calls `visit` with each field of `Object`, in their order. Leaves out groups.
template <HasFields Object, typename Visit> constexpr void forEachField(Visit visit)
{
    forEachPart(fieldsOf<Object>, [&]<typename Part>(const Part &part) {
        if constexpr (!isGroup<Part>)
            visit(part);
    });
}

} // namespace sb::api
