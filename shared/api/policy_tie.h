#pragma once

#include "shared/api/field.h"

namespace sb::api {

/// The names of two policies with the same priority and different workflows. At least one possible
/// request matches both, and `winner` takes precedence for it.
struct PolicyTie
{
    static constexpr QLatin1StringView schemaName{"PolicyTie"};

    QString winner = {};
    QString loser = {};

    static constexpr auto fields()
    {
        return FieldList{field("winner", &PolicyTie::winner).readable(),
                         field("loser", &PolicyTie::loser).readable()};
    }
};

} // namespace sb::api
