#include "console/policies/rule_outcome.h"

#include "console/style/tr.h"
#include "console/texts/permission_text.h"
#include "console/texts/rule_words.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

CardLine lineOfDifference(const Difference &change)
{
    constexpr qsizetype shortText = 20;
    const QString before = change.before + u" →"_s;
    if (change.name.size() <= shortText && change.before.size() + change.after.size() <= shortText)
        return {
            .lead = change.name,
            .leadRole = TextRole::Body,
            .title =
                Sentence().add(before + u' ', Emphasis::Muted).add(change.after, Emphasis::Bold)};
    return {.title = Sentence(change.name + u'\n')
                         .add(before + u'\n', Emphasis::Muted)
                         .add(change.after, Emphasis::Bold)};
}

bool keepsItsRule(const api::EffectRow &row)
{
    return row.before.change.policy == row.after.change.policy &&
           row.before.read.policy == row.after.read.policy;
}

CardLine lineOfFolder(const api::EffectRow &row)
{
    const QString change = !row.summary.isEmpty() ? row.summary
                           : row.change.isEmpty() ? row.text
                                                  : row.change;
    const QString secrets = row.secrets == 0 ? tr("no known secrets")
                                             : counted(row.secrets, tr("secret"), tr("secrets"));
    return {.badge = {.icon = u"project"_s},
            .title = Sentence(oneLine(row.folder)).add(u"  "_s + secrets, Emphasis::Muted),
            // If the folder keeps its rule, the list of the rule's changes already covers this.
            .note = keepsItsRule(row) ? QString() : oneLine(withCapitalStart(change)),
            .status = row.isMixed      ? Chip{tr("changed"), Tone::Info}
                      : row.isWeaker   ? Chip{tr("weaker"), Tone::Warning}
                      : row.isStricter ? Chip{tr("stricter"), Tone::Good}
                                       : Chip()};
}

struct LossLine
{
    /// Shown in bold.
    QString lead = {};
    QString text = {};
    bool isMixed = false;

    bool operator==(const LossLine &) const = default;
};

LossLine lossLineOf(const api::EffectRow &row)
{
    if (!row.summary.isEmpty())
        return {keepsItsRule(row) ? QString() : oneLine(row.folder) + u'\n', oneLine(row.summary),
                row.isMixed};
    const QString subject = keepsItsRule(row) ? tr("it") : row.folder;
    return {tr("Weaker: "),
            oneLine(row.change.isEmpty() ? row.text : u"%1 %2"_s.arg(subject, row.change))};
}

Sentence warningsOf(const api::Effect &effect)
{
    constexpr qsizetype mostLosses = 3;
    Sentence note;
    const auto line = [&note]() -> Sentence & {
        return note.add(note.text.isEmpty() ? QString() : u"\n"_s);
    };
    for (const api::PathCheck &path : effect.paths) {
        if (path.state != api::PathState::Covers || path.isIncomplete())
            line().add(oneLine(withCapitalStart(coveredText(path, effect.isPartial))));
    }
    QStringList others = effect.displayLines();
    others.removeOne(effect.keptRules);
    QList<LossLine> losses;
    for (const api::EffectRow &row : effect.rows) {
        others.removeOne(row.displayLine());
        if (row.isWeaker && !losses.contains(lossLineOf(row)))
            losses.append(lossLineOf(row));
    }
    if (effect.isWeaker && losses.isEmpty())
        losses.append(
            {tr("Weaker: "), tr("some requests will have fewer requirements than they do now.")});
    if (losses.size() > mostLosses)
        others.prepend(
            losses.at(mostLosses).isMixed
                ? tr("More folders are affected. See the list above.")
                : tr("Other folders will also have weaker rules. They are marked in the list."));
    for (const LossLine &loss : losses.mid(0, mostLosses))
        line().add(loss.lead, Emphasis::Bold).add(loss.text);
    for (const QString &other : std::as_const(others))
        line().add(oneLine(other));
    return note;
}

} // namespace

RuleOutcome::RuleOutcome(QWidget *parent)
    : FormArea(parent), m_caption(makeLabel(TextRole::Small, tr("After saving"), this)),
      m_rule(new TextBlock(tr("The rule"), this)), m_changes(new SectionView(this)),
      m_folders(new SectionView(this)), m_decided(new SectionView(this)),
      m_kept(new SectionView(this))
{
    // Take only the space that the notes below leave free, so that a long list can't hide a
    // warning.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setMinimumHeight(scaled(96));
    QFont large = fontOf(TextRole::Heading);
    large.setWeight(QFont::Normal);
    m_rule->setFont(large);
    m_rule->setIsName(true);
    m_caption->setObjectName(u"outcomeCaption"_s);
    for (QWidget *part : std::initializer_list<QWidget *>{m_caption, m_rule, m_changes, m_folders,
                                                          m_decided, m_kept})
        column().addWidget(part);
}

void RuleOutcome::showRule(const Sentence &rule, const QString &terms,
                           const std::vector<Difference> &changes)
{
    m_sentence = rule;
    m_terms = terms;
    m_differences = changes;
    showSentences();
}

void RuleOutcome::showSentences()
{
    m_rule->setSentence(m_isOutranked ? Sentence(tr("Another rule applies to these requests."))
                                      : m_sentence);
    if (m_differences.empty())
        return m_changes->setSection(
            {.name = u"terms"_s, .text = m_isOutranked ? QString() : m_terms});
    Section section{.name = u"changes"_s, .title = tr("What changes")};
    std::ranges::transform(m_differences, std::back_inserter(section.lines), lineOfDifference);
    m_changes->setSection(section);
}

Sentence RuleOutcome::showPreviewResult(const PreviewResult &result)
{
    const api::Effect effect = result.effect.value_or(api::Effect());
    showFolders(effect);
    m_kept->setSection({.name = u"kept"_s, .text = effect.keptRules});
    return result.effect ? warningsOf(effect) : Sentence(result.lines.join(u'\n'));
}

void RuleOutcome::showDecision(const std::optional<api::RuleDecision> &decision)
{
    const bool holds = decision && !decision->otherPolicyId;
    m_isOutranked = decision && decision->isOutranked();
    showSentences();
    m_caption->setText(holds || m_isOutranked ? tr("After saving")
                                              : tr("Only where this rule applies"));
    m_decided->setSection(
        {.name = u"decided"_s,
         .text = holds && decision->secrets > 0 ? oneLine(decision->text) : QString()});
}

void RuleOutcome::showFolders(const api::Effect &effect)
{
    Section section{.name = u"folders"_s};
    std::ranges::transform(effect.rows, std::back_inserter(section.lines), lineOfFolder);
    if (!effect.rows.empty())
        section.title =
            effect.changedSecrets == 0
                ? tr("For future secrets")
                : tr("For %1").arg(counted(effect.changedSecrets, tr("secret"), tr("secrets")));
    if (effect.isPartial)
        section.text = tr("Secrets you cannot list are not included.");
    m_folders->setSection(section);
}

} // namespace sb::console
