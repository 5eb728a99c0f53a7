// The title of an object, and below it chips and a grey line.
#pragma once

#include "console/parts/chip.h"
#include "console/style/text_style.h"
#include "console/widgets/text_block.h"

#include <vector>

#include <QHBoxLayout>

namespace sb::console {

class Headline final : public QWidget
{
    Q_OBJECT

public:
    /// `name` is the accessible name of the title, and `role` its size.
    Headline(const QString &name, TextRole role, QWidget *parent = nullptr);

    [[nodiscard]] TextBlock &title() { return *m_title; }

    void showLine(const std::vector<Chip> &chips, const Sentence &text);

private:
    TextBlock *m_title;
    QHBoxLayout *m_line;
    std::vector<ChipLabel *> m_chips;
    TextBlock *m_text;
};

} // namespace sb::console
