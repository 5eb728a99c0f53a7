// Describes a rule as a list row, and as the detail beside the list.
#pragma once

#include "console/parts/bar.h"
#include "console/policies/rule_list.h"

namespace sb::console {

/// What the server has worked out about all rules together.
struct RuleInsights
{
    std::vector<api::LintFinding> findings = {};
    /// Why `findings` is not known. Empty if it is.
    QString withoutFindings = {};
    std::optional<api::Coverage> coverage = {};
    /// Why there is no `coverage`.
    QString withoutCoverage = {};
    /// Indexes of its rows, by the name of the deciding policy. That is empty for the default
    /// workflow.
    QHash<QString, std::vector<std::size_t>> folders = {};

    void take(api::Coverage found);
};

/// All references must outlive it.
struct RuleDescriber
{
    Session &session;
    ObjectPage &page;
    const Rules &rules;
    const RuleInsights &insights;

    [[nodiscard]] ListRow rowOf(const Rule &rule) const;
    [[nodiscard]] DetailContent contentOf(const Rule &rule) const;
    /// Returns the segments of the bar.
    [[nodiscard]] std::vector<Segment> segments() const;

private:
    /// Returns `rules.end()` for an unknown ID.
    [[nodiscard]] Rules::const_iterator find(const QUuid &id) const;
    [[nodiscard]] std::vector<const api::CoverageRow *> foldersOf(const Rule &rule) const;
    [[nodiscard]] std::vector<Chip> chipsOf(const Rule &rule) const;
    [[nodiscard]] Action moving(const QUuid &id, const QUuid &otherId, bool isAbove) const;
    [[nodiscard]] Note noteOf(const Rule &rule, const api::LintFinding &finding) const;
    /// Offers to add the finding's suggested condition to the rule that comes first.
    [[nodiscard]] Note exceptionNote(const api::LintFinding &finding) const;
    [[nodiscard]] std::vector<Note> notesOf(const Rule &rule) const;
    [[nodiscard]] Sentence roleLink(Sentence start, const QUuid &role, const QString &name) const;
    [[nodiscard]] Section approversOf(const Rule &rule) const;
    [[nodiscard]] Section sharersOf(const Rule &rule) const;
    [[nodiscard]] Section placesOf(const Rule &rule) const;

    [[nodiscard]] NameOf nameOf() const { return std::cref(page.names()); }
};

} // namespace sb::console
