package dev.detsim.programs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;

/** A Lucene index that two threads write, merge and search. */
public final class LuceneProgram implements Program {
    private static final List<String> WORDS = List.of("seed", "step", "node", "link", "term", "quorum");

    @Override
    public String run(long seed) throws Exception {
        try (Disk disk = Disk.empty(); Directory directory = FSDirectory.open(disk.path())) {
            try (IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig(new StandardAnalyzer()))) {
                Crew.all(2, member -> write(writer, member, new Random(seed * 2 + member)));
                writer.forceMerge(1);
            }
            return search(directory);
        }
    }

    private static int write(IndexWriter writer, int member, Random random) throws IOException {
        for (int i = 0; i < 8; i++) {
            Document document = new Document();
            document.add(new StringField("id", member + "." + i, Field.Store.YES));
            document.add(new TextField("text", text(random), Field.Store.NO));
            writer.addDocument(document);
            if (i % 3 == 0) {
                writer.commit();
            }
        }
        return member;
    }

    private static String text(Random random) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            words.add(WORDS.get(random.nextInt(WORDS.size())));
        }
        return String.join(" ", words);
    }

    private static String search(Directory directory) throws IOException {
        List<String> found = new ArrayList<>();
        try (DirectoryReader reader = DirectoryReader.open(directory)) {
            IndexSearcher searcher = new IndexSearcher(reader);
            for (String word : WORDS) {
                found.add(word + " " + ids(searcher, word));
            }
        }
        return found.toString();
    }

    private static List<String> ids(IndexSearcher searcher, String word) throws IOException {
        List<String> ids = new ArrayList<>();
        for (ScoreDoc hit : searcher.search(new TermQuery(new Term("text", word)), 20).scoreDocs) {
            ids.add(searcher.storedFields().document(hit.doc).get("id"));
        }
        Collections.sort(ids);
        return ids;
    }
}
