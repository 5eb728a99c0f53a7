#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

/// The second factor of a person who logs in with a password.
struct SecondFactor
{
    bool enabled = false;
    /// Unused recovery codes.
    std::int64_t recoveryCodes = 0;
    /// The number of security keys that can supply a code.
    std::int64_t securityKeys = 0;
    /// True if the server requires a second factor for everyone with a password.
    bool isRequired = false;

    static constexpr auto fields()
    {
        return FieldList{field("enabled", &SecondFactor::enabled).readable(),
                         field("recovery_codes", &SecondFactor::recoveryCodes).readable(),
                         field("security_keys", &SecondFactor::securityKeys).readable(),
                         field("required", &SecondFactor::isRequired).readable()};
    }
};

} // namespace sb::api
