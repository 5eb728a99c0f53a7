#include "cli/config/config_files.h"

#include <cstdio>

#include <QDir>
#include <QFile>
#include <QSet>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

class FileReader
{
public:
    Result<void> readArgument(const QString &path)
    {
        if (path == "-"_L1)
            return readStandardInput();
        if (!QFileInfo(path).isDir())
            return readFile(path);
        const std::size_t before = files.size() + m_repeated;
        if (const auto read = readFolder(path); !read)
            return read;
        if (files.size() + m_repeated == before)
            return failure(
                ErrorCode::NotFound,
                u"%1: The directory contains no *.yaml, *.yml or *.json files."_s.arg(path));
        return {};
    }

    std::vector<ConfigFile> files = {};

private:
    Result<void> readStandardInput()
    {
        QFile input;
        if (!input.open(stdin, QIODevice::ReadOnly))
            return failure(ErrorCode::NotFound, u"standard input: "_s + input.errorString());
        files.push_back({.name = u"standard input"_s, .content = input.readAll()});
        return {};
    }

    Result<void> readFile(const QString &path)
    {
        QFile file(path);
        if (!file.open(QIODevice::ReadOnly))
            return failure(ErrorCode::NotFound, u"%1: %2"_s.arg(path, file.errorString()));
        if (!isFirstVisit(path))
            return {};
        files.push_back({.name = path, .content = file.readAll()});
        return {};
    }

    /// Reads a folder recursively. Anything unreadable is an error, because silently skipping a
    /// file would make --prune delete its objects.
    Result<void> readFolder(const QString &path)
    {
        const QFileInfo folder(path);
        if (!folder.isReadable() || !folder.isExecutable())
            return failure(ErrorCode::NotFound, u"%1: Cannot read the directory."_s.arg(path));
        // Avoid loops, since a symbolic link could point to a parent folder.
        if (!isFirstVisit(path))
            return {};
        const QFileInfoList entries = QDir(path).entryInfoList(
            QDir::Files | QDir::Dirs | QDir::System | QDir::NoDotAndDotDot, QDir::Name);
        for (const QFileInfo &entry : entries) {
            static const QStringList suffixes{u"yaml"_s, u"yml"_s, u"json"_s};
            const QString inner = QDir(path).filePath(entry.fileName());
            Result<void> read;
            if (entry.isDir())
                read = readFolder(inner);
            else if (suffixes.contains(entry.suffix().toLower()))
                read = readFile(inner);
            if (!read)
                return read;
        }
        return {};
    }

    bool isFirstVisit(const QString &path)
    {
        const QString canonical = QFileInfo(path).canonicalFilePath();
        // Pipes have no canonical path.
        if (canonical.isEmpty() || !m_visited.contains(canonical)) {
            m_visited.insert(canonical);
            return true;
        }
        ++m_repeated;
        return false;
    }

    QSet<QString> m_visited;
    std::size_t m_repeated = 0;
};

} // namespace

Result<std::vector<ConfigFile>> readConfigFiles(const QStringList &paths)
{
    FileReader reader;
    for (const QString &path : paths) {
        if (const auto read = reader.readArgument(path); !read)
            return failure(read);
    }
    return std::move(reader.files);
}

} // namespace sb::cli
