// Commands that perform a single action on a request.
#pragma once

#include "cli/core/object_commands.h"
#include "cli/requests/view/request_view.h"

namespace sb::cli {

/// A call that adds something to a request, such as a comment. It is safe to repeat.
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
    Finder find = finderOf(requestRoutes);
};

[[nodiscard]] Command takingStep(const RequestStep &step);

} // namespace sb::cli
