// Commands that perform a single action on a request.
#pragma once

#include "cli/core/object_commands.h"
#include "cli/requests/decide/set_decision.h"
#include "cli/requests/view/request_view.h"
#include "shared/lock/order_rules.h"

namespace sb::cli {

/// A call that adds something to a request, such as a vote. It is safe to repeat.
struct RequestStep
{
    QString word = {};
    QString help = {};
    /// The example's text after `sbctl request WORD`.
    QString example = {};
    const char *route = nullptr;
    /// A text option, whose value is sent as the body member of the same name. If the option is
    /// required, `withoutText` is the error to show when it's missing.
    std::optional<Option> text = {};
    QString withoutText = {};
    /// Human-readable result.
    QString successMessage = {};
    int (*show)(Session &, const QJsonValue &response, const QString &message) = showDecided;
    /// Set instead of `route` for an approval, which also signs a locked secret's order in this
    /// role.
    std::optional<lock::Role> approvesAs = {};
    /// Set if the step can cover a whole set, as every approval can.
    std::optional<SetStep> ofSet = {};
    Finder find = finderOf(requestRoutes);

    [[nodiscard]] QString textIn(const Invocation &given) const;
};

[[nodiscard]] Command takingStep(const RequestStep &step);

} // namespace sb::cli
