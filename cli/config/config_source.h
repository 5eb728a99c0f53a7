// Configuration files as one document that knows where each object is written.
#pragma once

#include "cli/config/config_document.h"
#include "cli/config/config_files.h"
#include "cli/config/config_step.h"
#include "shared/codec/yaml_reader.h"

#include <map>
#include <tl/expected.hpp>
#include <tuple>
#include <vector>

#include <QString>

namespace sb::cli {

struct FilePosition
{
    QString file = {};
    /// From 1 on. 0 if it is unknown.
    int line = 0;
    int column = 0;

    /// Returns a text such as `broker.yaml:12`.
    [[nodiscard]] QString text() const;

    /// Orders positions by file and line.
    bool operator<(const FilePosition &other) const
    {
        return std::tie(file, line, column) < std::tie(other.file, other.line, other.column);
    }
};

/// An error or a warning about a configuration.
struct ConfigFinding
{
    FilePosition position = {};
    /// Object that it is about, such as `role “admin”`. May be empty.
    QString subject = {};
    /// One sentence.
    QString text = {};

    /// Returns position, subject and text on one line.
    [[nodiscard]] QString line() const;
    [[nodiscard]] QJsonObject json() const;
};

/// Returns a text such as `role “admin”`.
[[nodiscard]] QString subjectOf(StepObject object, const QString &name);

class ConfigSource
{
public:
    /// Merges the files. Returns all errors if one of them is no configuration, or if an object is
    /// written twice.
    [[nodiscard]] static tl::expected<ConfigSource, std::vector<ConfigFinding>>
    from(const std::vector<ConfigFile> &files);

    [[nodiscard]] const ConfigDocument &document() const { return m_document; }

    /// Replaces the document by one with the same objects in the same order, under other names.
    void rename(const ConfigDocument &renamed);

    /// `member` is a JSON pointer into the object. If it is not in the file, this is the position
    /// of the value around it. Returns an empty position for an object that no file contains.
    [[nodiscard]] FilePosition positionOf(StepObject object, const QString &name,
                                          const QString &member = {}) const;

private:
    /// A value in a file.
    struct Origin
    {
        std::size_t file = 0;
        QString pointer = {};
    };

    struct SourceFile
    {
        QString name = {};
        codec::Lines lines = {};
    };

    void add(std::size_t file, const ConfigDocument &document);
    /// Fills m_objects. Returns the objects that are written twice.
    [[nodiscard]] std::vector<ConfigFinding> findObjects();
    [[nodiscard]] FilePosition positionOf(const Origin &origin) const;

    ConfigDocument m_document;
    std::vector<SourceFile> m_files;
    /// Origins of the elements of each section, in the same order.
    std::map<QString, std::vector<Origin>> m_elements;
    std::map<std::pair<StepObject, QString>, Origin> m_objects;
};

} // namespace sb::cli
