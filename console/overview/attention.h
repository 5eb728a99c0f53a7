// What needs attention, worked out from the facts of the overview without side effects.
#pragma once

#include "console/overview/overview_facts.h"
#include "console/style/colours.h"
#include "shared/api/signed_in_user.h"

namespace sb::console {

/// A problem, and one button for it.
struct Attention
{
    enum class NextStep { OpenPage, ConnectStore, InvitePeople, ProtectFolder };

    /// The object name of its button.
    QString name = {};
    /// Icon name for console/style/icon.h.
    QString icon = {};
    /// Good: a step of a new server that is done.
    Tone tone = Tone::Bad;
    QString title = {};
    QString note = {};
    /// Empty if the user may not do it.
    QString button = {};
    NextStep nextStep = NextStep::OpenPage;
    QString page = {};
    /// For the page, or the folder to protect.
    QString argument = {};
};

/// Numbers of secrets by what protects them.
struct CoverageSum
{
    int own = 0;
    int byDefault = 0;
    /// They have the default rule too, but do not count in `byDefault`.
    int likeProduction = 0;
    /// No workflow applies, so nobody can request them.
    int refused = 0;
};

/// Most urgent first.
[[nodiscard]] std::vector<Attention>
attentionOf(const OverviewFacts &facts, const api::SignedInUser &user, core::Timestamp now);
/// Returns nothing until coverage and policies are known.
[[nodiscard]] std::optional<CoverageSum> coverageSumOf(const OverviewFacts &facts);
[[nodiscard]] QString nameInOverview(const api::Store &store);

} // namespace sb::console
