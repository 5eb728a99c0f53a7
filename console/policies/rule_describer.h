// Describes a rule for its list row and for the detail pane.
#pragma once

#include "console/parts/bar.h"
#include "console/policies/rule_list.h"

namespace sb::console {

/// The server's analysis of all rules together.
struct RuleInsights
{
    std::vector<api::LintFinding> findings = {};
    /// Why the findings aren't available. Empty if they are.
    QString withoutFindings = {};
    std::optional<api::Coverage> coverage = {};
    /// Why `coverage` isn't available.
    QString withoutCoverage = {};
    /// Indexes into the coverage rows, keyed by the name of the deciding policy. The default
    /// workflow has an empty key.
    QHash<QString, std::vector<std::size_t>> folders = {};

    void take(api::Coverage found);
};

/// The objects that it refers to must outlive it.
struct RuleDescriber
{
    Session &session;
    ObjectPage &page;
    const Rules &rules;
    const RuleInsights &insights;

    [[nodiscard]] ListRow rowOf(const Rule &rule) const;
    [[nodiscard]] DetailContent contentOf(const Rule &rule) const;
    /// Returns the segments of the coverage bar.
    [[nodiscard]] std::vector<Segment> segments() const;

private:
    /// Returns `rules.end()` for an unknown ID.
    [[nodiscard]] Rules::const_iterator find(const QUuid &id) const;
    [[nodiscard]] std::vector<const api::CoverageRow *> foldersOf(const Rule &rule) const;
    [[nodiscard]] std::vector<Chip> chipsOf(const Rule &rule) const;
    [[nodiscard]] Action moving(const QUuid &id, const QUuid &otherId, bool isAbove) const;
    [[nodiscard]] Note noteOf(const Rule &rule, const api::LintFinding &finding) const;
    /// Returns a note that offers to add the finding's suggested condition to the rule that takes
    /// precedence.
    [[nodiscard]] Note exceptionNote(const api::LintFinding &finding) const;
    [[nodiscard]] std::vector<Note> notesOf(const Rule &rule) const;
    [[nodiscard]] Sentence roleLink(Sentence start, const QUuid &role, const QString &name) const;
    [[nodiscard]] Section approversOf(const Rule &rule) const;
    [[nodiscard]] Section sharersOf(const Rule &rule) const;
    [[nodiscard]] Section placesOf(const Rule &rule) const;

    [[nodiscard]] NameOf nameOf() const { return std::cref(page.names()); }
};

} // namespace sb::console
