// A list of names and values for detail views. It shows two facts side by side if there is enough
// width.
#pragma once

#include "console/style/colours.h"
#include "console/widgets/text_block.h"

#include <functional>
#include <optional>
#include <vector>

#include <QGridLayout>
#include <QLabel>
#include <QWidget>

namespace sb::console {

struct Fact
{
    QString name = {};
    QString value = {};
    bool isMono = false;
    /// Makes URLs in the value clickable.
    bool hasLinks = false;
    /// Makes the value a link that calls this.
    std::function<void()> open = {};
    /// The value is self-explanatory and gets its own line. Only screen readers announce the name.
    bool isBare = false;
};

class FactList : public QWidget
{
    Q_OBJECT

public:
    explicit FactList(QWidget *parent = nullptr);

    /// Skips facts without a value.
    void setFacts(const std::vector<Fact> &facts);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Line
    {
        QLabel *name = nullptr;
        TextBlock *value = nullptr;
        bool isMono = false;
        bool isBare = false;
    };

    struct GridCell
    {
        int row = 0;
        int column = 0;
        /// A long value has the whole row.
        bool isAlone = false;

        bool operator==(const GridCell &) const = default;
    };

    void makeValue(Line &line, bool isMono);
    void place();
    [[nodiscard]] bool fitsBeside(const Line &line, int room) const;

    QGridLayout *m_grid;
    std::vector<Line> m_lines;
    std::vector<GridCell> m_cells;
    /// Number of lines that are shown.
    std::size_t m_used = 0;
};

} // namespace sb::console
