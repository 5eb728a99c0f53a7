// What the value checks found in the values of a change. A finding never quotes a value.
#pragma once

#include "shared/api/value_kinds.h"

#include <algorithm>

namespace sb::api {

struct ValueFinding
{
    static constexpr QLatin1StringView schemaName{"ValueFinding"};

    QString keyName = {};
    /// Such as `trailing_line_break` or `certificate_expired`.
    QString code = {};
    /// `warning` for a likely mistake, or `info` for a plain fact, such as the expiry date of a
    /// good certificate.
    QString level = {};
    /// Such as `ends with a line break` or `certificate expired on 2020-03-01`.
    QString text = {};

    bool operator==(const ValueFinding &) const = default;

    [[nodiscard]] bool isProblem() const { return level != u"info"; }

    static constexpr auto fields()
    {
        using F = ValueFinding;
        return FieldList{field("key_name", &F::keyName).readable(),
                         field("code", &F::code).readable(), field("level", &F::level).readable(),
                         field("text", &F::text).readable()};
    }
};

struct ValueChecks
{
    static constexpr QLatin1StringView schemaName{"ValueChecks"};

    /// The keys whose values were checked. Nothing is known about the request's other keys.
    QStringList checkedKeys = {};
    /// In the order of the request's keys. A key can have several.
    std::vector<ValueFinding> findings = {};
    /// States which values were checked, such as `2 of 3 values were checked for common mistakes.`
    QString summaryText = {};

    bool operator==(const ValueChecks &) const = default;

    [[nodiscard]] bool hasProblem() const
    {
        return std::ranges::any_of(findings, &ValueFinding::isProblem);
    }

    static constexpr auto fields()
    {
        using C = ValueChecks;
        return FieldList{field("checked_keys", &C::checkedKeys).readable(),
                         field("findings", &C::findings).readable(),
                         field("summary_text", &C::summaryText).readable()};
    }
};

} // namespace sb::api
