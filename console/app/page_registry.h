// The registry of all console pages and navigation entries.
#pragma once

#include "console/pages/page.h"

#include <vector>

namespace sb::console {

/// An entry in the navigation. If it has several pages, they are shown as tabs.
struct PageSection
{
    /// If empty, the page's title is used.
    QString title = {};
    std::vector<PageEntry> pages = {};
    /// If true, the entry is only listed for overseers. Other users can reach its pages through the
    /// menu and the search.
    bool isForOverseers = false;
    /// If true, the entry is listed under the “Manage” heading. These entries must come last.
    bool isManaging = false;
};

[[nodiscard]] const std::vector<PageSection> &allSections();
/// Returns the pages of all sections, in order.
[[nodiscard]] const std::vector<PageEntry> &allPages();
/// True for administrators and auditors, meaning users who may do more than request and approve.
[[nodiscard]] bool isOverseer(const Session &session);

} // namespace sb::console
