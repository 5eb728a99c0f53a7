// The column next to the rule form. It shows what the rule will say after saving, what changes, and
// which secrets are affected.
#pragma once

#include "console/forms/change_preview.h"
#include "console/forms/edit_dialog.h"
#include "console/parts/section_view.h"

namespace sb::console {

class RuleOutcome final : public FormArea
{
public:
    explicit RuleOutcome(QWidget *parent);

    /// Shows the rule and its changes. If there are no changes, `terms` is shown in their place.
    void showRule(const Sentence &rule, const QString &terms,
                  const std::vector<Difference> &changes);
    /// Shows the folders that a dry run affects. Returns its warnings, for the caller to show in a
    /// note.
    [[nodiscard]] Sentence showPreviewResult(const PreviewResult &result);
    /// Shows whether the rule would apply. Until a dry run confirms that it would, the caption
    /// reads “Only where this rule applies”.
    void showDecision(const std::optional<api::RuleDecision> &decision);

private:
    void showFolders(const api::Effect &effect);
    void showSentences();

    Sentence m_sentence;
    QString m_terms;
    std::vector<Difference> m_differences;
    bool m_isOutranked = false;
    QLabel *m_caption;
    TextBlock *m_rule;
    SectionView *m_changes;
    SectionView *m_folders;
    SectionView *m_decided;
    SectionView *m_kept;
};

} // namespace sb::console
