// Pure functions that work out from the overview's data what needs attention.
#pragma once

#include "console/overview/overview_facts.h"
#include "console/style/colours.h"
#include "shared/api/signed_in_user.h"

namespace sb::console {

/// A problem, and the button that helps to resolve it.
struct Attention
{
    enum class NextStep { OpenPage, ConnectStore, InvitePeople, ProtectFolder };

    /// The object name of its button.
    QString name = {};
    /// Icon name for console/style/icon.h.
    QString icon = {};
    /// Good marks a completed setup step on a new server.
    Tone tone = Tone::Bad;
    QString title = {};
    QString note = {};
    /// The button's text. Empty if the user isn't allowed to take the next step.
    QString button = {};
    NextStep nextStep = NextStep::OpenPage;
    QString page = {};
    /// The argument for `page`, or the folder to protect.
    QString argument = {};
};

/// Secret counts, grouped by the kind of rule that protects them.
struct CoverageSum
{
    int own = 0;
    int byDefault = 0;
    /// Secrets that look like production but use the default rule. They aren't included in
    /// `byDefault`.
    int likeProduction = 0;
    /// Secrets that nobody can request, because no workflow applies to them.
    int refused = 0;
};

/// Returns what needs attention, most urgent first.
[[nodiscard]] std::vector<Attention>
attentionOf(const OverviewFacts &facts, const api::SignedInUser &user, core::Timestamp now);
/// Returns std::nullopt until both coverage and policies have been loaded.
[[nodiscard]] std::optional<CoverageSum> coverageSumOf(const OverviewFacts &facts);
[[nodiscard]] QString nameInOverview(const api::Store &store);

} // namespace sb::console
