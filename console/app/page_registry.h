// All pages of the console, and the entries of the navigation.
#pragma once

#include "console/pages/page.h"

#include <vector>

namespace sb::console {

/// An entry of the navigation. Several pages are its tabs.
struct PageSection
{
    /// Empty: that of its page.
    QString title = {};
    std::vector<PageEntry> pages = {};
    /// Other users find its pages in the menu and the search.
    bool isForOverseers = false;
    /// It stands below the heading “Manage”. Such entries come last.
    bool isManaging = false;
};

/// A page of an earlier version. Its ID and its name in the search lead to its successor, which
/// gets the same argument.
struct FormerPage
{
    QString id = {};
    /// Empty: the search has no entry for it.
    QString title = {};
    QString successor = {};
    /// Opens the successor, too.
    QString permission = {};
};

[[nodiscard]] const std::vector<PageSection> &allSections();
/// The pages of all sections, and then those without an entry in the navigation.
[[nodiscard]] const std::vector<PageEntry> &allPages();
[[nodiscard]] const std::vector<FormerPage> &formerPages();
/// Returns the successor of a page that is gone, and otherwise `id`.
[[nodiscard]] QString todaysPageId(const QString &id);
/// True for administrators and auditors: they may do more than request and approve.
[[nodiscard]] bool isOverseer(const Session &session);

} // namespace sb::console
